/*
 * Facts about a cell of the grid, after its scenario was loaded: algorithms, parameters, and the
 * key under which its results are stored.
 */
#ifndef DASIM_SWEEP_CELLS_H
#define DASIM_SWEEP_CELLS_H

#include "sweep/frames.h"
#include "sweep/grid.h"

#include "base/digest.h"

typedef struct cell_parameter {
    char *name, *value;
    bool is_set; /* by --set or --grid; false: the default of the scenario */
} cell_parameter;

typedef struct cell_module {
    char *service, *algorithm;
    digest_value digest; /* of the module's file */
    /* Its parameters have their defaults, except IDs of nodes; it uses no optional service. */
    bool has_defaults;
} cell_module;

/* "0.1.0+1a2b3c4d": the version of dasim, and a checksum of the sources that determine results. */
extern const char cell_version[];

/* The key is the digest of the version of dasim, the scenario and its data files, the modules of
 * the stack, and all parameters. Cells with the same key have the same results. */
typedef struct cell_facts {
    digest_value scenario, key;
    digest_value text; /* of the scenario without its data files */
    char *question;
    char *liveness; /* names of the scenario's own liveness properties, each before a space */
    char *replaced; /* the same for its properties that replace one of dasim */
    uint32_t nodes;
    /* Resources that a client acquires for one entry; 0: several, but each counts as an entry. */
    uint32_t together;
    bool serves_all_seeds; /* as in script/scenario.h */
    GArray *parameters;    /* cell_parameter, in the order of the scenario */
    GArray *modules;       /* cell_module, bottom first */
    GPtrArray *measures;   /* char *: of each measure() its name, meaning, and "less" or "more" */
    GPtrArray *files;      /* char *: the scenario, its data files and its modules */
} cell_facts;

void cell_facts_clear(cell_facts *facts);
void cell_facts_put(GByteArray *out, const cell_facts *facts);
bool cell_facts_take(frame *f, cell_facts *facts); /* false: nothing to clear */

/* A database has one row of `sweeps` for each digest of a scenario. If the cells (cell_facts) read
 * different files, this gives all of them the digest of the text, so that they stay together. */
void cell_facts_unite(GArray *cells);

/* Loads the scenario of each cell, but reads each file and loads each module only once. */
typedef struct loader {
    const char *file;
    const grid *grid;
    scenario_files *files;
    catalogue *modules;
    GHashTable *digests; /* file of a module -> digest_value * */
} loader;

/* `path`: folders with modules, NULL-ended. The caller keeps all arguments. */
void loader_init(loader *l, const char *file, const grid *g, const char *const *path);
void loader_clear(loader *l);
scenario *loader_scenario(loader *l, uint32_t cell, uint64_t seed, GError **error);
/* Loads the cell with the first seed and collects its facts. */
bool loader_facts(loader *l, uint32_t cell, cell_facts *facts, GError **error);
/* The key of a cell comes from its first seed. Returns NULL if it also describes the scenario of
 * another seed; otherwise the reason, for g_free(). */
char *cell_key_problem(const scenario *first, const scenario *other);

#endif
