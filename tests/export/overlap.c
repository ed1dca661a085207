/* A module whose state is a union: two fields contain the same bytes. */
#include <dasim.h>

typedef union state {
    uint64_t whole;
    uint32_t halves[2];
} state;

static size_t state_size(const dasim_config *config)
{
    (void)config;
    return sizeof(state);
}

static void on_boot(dasim_node *self, bool recovering)
{
    (void)recovering;
    ((state *)self->state)->whole = UINT64_C(0x500000007);
}

DASIM_ALGORITHM(.name = "overlap", .title = "a union", .reference = "none",
                .description = "Its fields overlap.", .provides = DASIM_APPLICATION,
                .state = (const dasim_field[]){{"whole", DASIM_U64, 0, .help = "both halves"},
                                               {"halves", DASIM_U32, 0, 2, .help = "each half"},
                                               {0}},
                .state_size = state_size, .on_boot = on_boot);
