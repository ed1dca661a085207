/* external { command = "..." } and SERVICE.external { ... } in a scenario. */
#include "script/external.h"

#include "script/data.h"
#include "script/external_algorithm.h"
#include "script/external_requests.h"
#include "script/files.h"
#include "script/script.h"

#include <string.h>

/* `service` is NULL for external { ... }, until external_choose_service() is called. */
static int make_for_service(lua_State *L, const char *service)
{
    static const char *const keys[] = {"command", NULL};
    location p;
    only_in_file(L, "external");
    if (lua_gettop(L) > 1) {
        fail_count(L, "external { ... }");
    }
    reader r = reader_of_argument(L, 1, "external", keys, false);
    reader_need(&r, "command", "\"python3 lock.py\"", &p);
    const char *command = take_text(L, -1, &p), *folder = script_of(L)->folder;
    if (external_launcher < 0 && !files_missing(script_of(L)->files)) { /* a trace needs no run */
        fail_at(L, r.line, "%s%sexternal starts programs: %s", service ? service : "",
                service ? "." : "",
                script_is_untrusted()
                    ? "--untrusted does not allow that, because a program can do anything"
                    : "allow it with the option --programs; warmup, verify and explore cannot "
                      "start programs");
    }
    data_keep_program(L, -1, &p);
    external_algorithm *a = script_allocate(L, sizeof *a);
    size_t folder_size = strlen(folder) + 1;
    a->start_size = folder_size + strlen(command) + 1;
    if (a->start_size > LINE_MAX_SIZE / 2) {
        fail_at(L, r.line, "the command is too long");
    }
    char *start = script_allocate(L, a->start_size);
    memcpy(start, folder, folder_size);
    memcpy(start + folder_size, command, strlen(command));
    a->start = start;
    a->algorithm = external_template;
    if (service) {
        external_describe(service, &a->algorithm);
    }
    component_maker_push(L, &a->algorithm);
    lua_newtable(L);
    lua_call(L, 1, 1);
    return 1;
}

static int make_with_service(lua_State *L)
{
    return make_for_service(L, string_at(L, lua_upvalueindex(1)));
}

static int make_without_service(lua_State *L)
{
    return make_for_service(L, NULL);
}

const language_function external_functions[] = {
    {"external", make_without_service, true},
    {NULL},
};

void external_choose_service(lua_State *L, int line, const dasim_algorithm *a, const char *service)
{
    if (a->provides != external_any_service) {
        return;
    }
    if (service == NULL || !external_describe(service, (dasim_algorithm *)(uintptr_t)a)) {
        fail_at(L, line,
                "external { ... } needs lock_clients or memory_clients as the workload; for other "
                "clients, name the service: echo.external, broadcast.external, counter.external, "
                "register.external, mutex.external, ...");
    }
}

bool external_declaration(const char *service, dasim_algorithm *a)
{
    *a = external_template;
    return external_describe(service, a);
}

bool external_push_maker(lua_State *L, const char *service)
{
    dasim_algorithm unused;
    bool known = external_describe(service, &unused);
    if (known) {
        lua_pushstring(L, service);
        lua_pushcclosure(L, make_with_service, 1);
    }
    return known;
}
