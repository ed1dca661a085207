/*
 * With the flags of pkg-config, the compiler puts a canary between the local arrays of a function
 * and the saved registers of its caller, and compares it before the function returns. If it has
 * changed, the module writes to CANARY_ADDRESS (module_canary.c). No process has memory there, so
 * the handler crashes, and the address shows the reason (run/crashes.c).
 *
 * The canary costs about 1 % of a run. The built-in modules do not have it.
 */
#ifndef DASIM_PLUGIN_CANARY_H
#define DASIM_PLUGIN_CANARY_H

enum { CANARY_ADDRESS = 0xFFFD };

#endif
