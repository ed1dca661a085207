/* The results of the machine's own functions depend on its processor. Those of scenarios are the
 * same everywhere. */
#include "sandbox/safe_power.c" /* a module needs its own copy */

#include <errno.h>

/* Sets errno as C requires, and returns the result of a function of x and y. `is_never_0`: the
 * result 0 is an underflow. */
static double checked(double result, double x, double y, bool is_never_0)
{
    if (isnan(result) && !isnan(x) && !isnan(y)) {
        errno = EDOM;
    } else if (isfinite(x) && isfinite(y) && (isinf(result) || (result == 0 && is_never_0))) {
        errno = ERANGE;
    }
    return result;
}

double pow(double x, double y)
{
    return checked(safe_power(x, y), x, y, x != 0);
}

double exp(double x)
{
    return checked(safe_exponential(x), x, 0, true);
}

double log(double x)
{
    return checked(safe_logarithm(x), x, 0, false);
}

double log2(double x)
{
    return checked(safe_logarithm_to(x, 2), x, 0, false);
}

double log10(double x)
{
    return checked(safe_logarithm_to(x, 10), x, 0, false);
}

float powf(float x, float y)
{
    return (float)checked((float)pow(x, y), x, y, x != 0);
}

float expf(float x)
{
    return (float)checked((float)exp(x), x, 0, true);
}

float logf(float x)
{
    return (float)log(x);
}
