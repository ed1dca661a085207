#include "statistics/skew.h"

#include <math.h>

/* value > 0. Newton's method, because the results of cbrt() differ between C libraries. */
static double cube_root(double value)
{
    double root = value > 1 ? value : 1;
    for (int i = 0; i < 500; i++) {
        double next = (2 * root + value / (root * root)) / 3;
        if (next >= root) {
            break;
        }
        root = next;
    }
    return root;
}

static double skewness_of(double count, double squares, double cubes)
{
    if (count <= 2 || squares <= 0) {
        return 0;
    }
    double deviation = sqrt(squares / (count - 1)), size = deviation * deviation * deviation;
    return count / ((count - 1) * (count - 2)) * (cubes / size);
}

/* skew_apply() divides by a, so it would lose digits. */
static double without_noise(double a)
{
    return fabs(a) < 0.001 ? 0 : a;
}

skew skew_of(double count, double squares, double cubes, double curvature)
{
    if (count <= 2 || squares <= 0) {
        return (skew){0, 0};
    }
    double shift = skewness_of(count, squares, cubes) / (6 * sqrt(count));
    double k = curvature / sqrt(squares * (count - 1));
    return (skew){without_noise(shift - k / (2 * sqrt(count))), without_noise(shift)};
}

bool skew_is_large(double count, double squares, double cubes)
{
    double skewness = skewness_of(count, squares, cubes), square = skewness * skewness;
    return count <= 25 * square && square > 2 * 2 * 6 / count;
}

/* Hall's transformation is the cube of 1 + 2 a t. It is flat at 0, so that a small change of the
 * skewness can double an interval there. Below this point, its tangent takes its place. */
static const double bend = 0.6, cube_at_bend = 0.6 * 0.6 * 0.6, slope_at_bend = 3 * 0.6 * 0.6;

double skew_apply(double t, skew s)
{
    double cube = 1 + 6 * s.a * (t - s.shift);
    double root =
        cube >= cube_at_bend ? cube_root(cube) : bend + (cube - cube_at_bend) / slope_at_bend;
    return s.a == 0 ? t - s.shift : (root - 1) / (2 * s.a);
}

double skew_remove(double t, skew s)
{
    double a = s.a, root = 1 + 2 * a * t;
    return root >= bend ? s.shift + t * (1 + 2 * a * t + 4 * a * a * t * t / 3)
                        : s.shift + (cube_at_bend + slope_at_bend * (root - bend) - 1) / (6 * a);
}
