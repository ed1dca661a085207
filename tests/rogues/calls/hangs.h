/* The address at which hangs_library.c stores its function for hangs_module.c. */
#define HANG_FUNCTION ((void (**)(void))0x10000000)
