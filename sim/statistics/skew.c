#include "statistics/skew.h"

#include <math.h>

/* Newton's method, because the results of cbrt() differ between C libraries. */
static double cube_root(double value)
{
    double size = value < 0 ? -value : value, root = size > 1 ? size : 1;
    if (size == 0) {
        return 0;
    }
    for (int i = 0; i < 500; i++) {
        double next = (2 * root + size / (root * root)) / 3;
        if (next >= root) {
            break;
        }
        root = next;
    }
    return value < 0 ? -root : root;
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

double skew_apply(double t, double a)
{
    return a == 0 ? t : (cube_root(1 + 6 * a * (t - a)) - 1) / (2 * a);
}

double skew_remove(double t, double a)
{
    return a + t * (1 + 2 * a * t + 4 * a * a * t * t / 3);
}
