/* Each node sends a token without its field `resource`, which then is 0.
 *
 * page: resource 0 has 2 tokens
 * status: 1
 */
#include <dasim.h>

static const dasim_field fields[] = {{"resource", DASIM_U32, 0}, {0}};
static const dasim_message messages[] = {{"TOKEN", 4, fields, .token = true}, {0}};
static const dasim_field state[] = {{"token", DASIM_BOOL, 0, .role = "token_holder"}, {0}};

static size_t state_size(const dasim_config *config)
{
    (void)config;
    return sizeof(bool);
}

static void on_message(dasim_node *self, const dasim_envelope *message)
{
    (void)self, (void)message;
}

static void on_request(dasim_node *self, uint32_t op, const void *arg, size_t size)
{
    (void)self, (void)op, (void)arg, (void)size;
}

static void on_boot(dasim_node *self, bool recovering)
{
    (void)recovering;
    dasim_send(self, 1, 0, NULL, 0);
}

DASIM_ALGORITHM(.name = "token_without_body", .title = "a rogue", .provides = DASIM_MUTEX,
                .promises = (const char *const[]){"single_token", NULL}, .messages = messages,
                .state = state, .state_size = state_size, .on_message = on_message,
                .on_request = on_request, .on_boot = on_boot);
