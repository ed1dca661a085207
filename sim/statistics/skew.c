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

double skew_of(double count, double squares, double cubes)
{
    if (count <= 2 || squares <= 0) {
        return 0;
    }
    double deviation = sqrt(squares / (count - 1)), size = deviation * deviation * deviation;
    double skewness = count / ((count - 1) * (count - 2)) * (cubes / size);
    double a = skewness / (6 * sqrt(count));
    return fabs(a) < 0.001 ? 0 : a;
}

/* Hall's transformation is the cube of 1 + 2 a t. It is flat at 0, so that a small change of the
 * skewness can double an interval there. Below this point, its tangent takes its place. */
static const double bend = 0.6, cube_at_bend = 0.6 * 0.6 * 0.6, slope_at_bend = 3 * 0.6 * 0.6;

double skew_apply(double t, double a)
{
    double cube = 1 + 6 * a * (t - a);
    double root =
        cube >= cube_at_bend ? cube_root(cube) : bend + (cube - cube_at_bend) / slope_at_bend;
    return a == 0 ? t : (root - 1) / (2 * a);
}

double skew_remove(double t, double a)
{
    double root = 1 + 2 * a * t;
    return root >= bend ? a + t * (1 + 2 * a * t + 4 * a * a * t * t / 3)
                        : a + (cube_at_bend + slope_at_bend * (root - bend) - 1) / (6 * a);
}
