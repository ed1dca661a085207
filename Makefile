# dasim. `make help` lists the goals. Files are not listed by hand: the Makefile finds every
# sim/FOLDER/*.c, algorithms/SERVICE/*.c and tests/unit/FOLDER/*.c.

VERSION   := 0.1.0
BUILD_DIR ?= build
PREFIX    ?= /usr/local
DESTDIR   ?=
# dasim is written in C23; .ci/tool.sh has the versions. Debian 12 has no such gcc, but it has clang.
export GCC   := $(shell .ci/tool.sh gcc)
export CLANG := $(shell .ci/tool.sh clang)
ifeq ($(origin CC),default)
CC        := $(shell .ci/tool.sh cc)
endif
CFLAGS    ?= $(if $(DEBUG),-O0 -g3,-O2 -g)
# The scenarios that `make demo` runs.
DEMO_SCENARIOS ?= $(sort $(wildcard scenarios/compare/cloud_*.lua))

.DEFAULT_GOAL := all
.DELETE_ON_ERROR:
.SUFFIXES:
.SECONDARY:
# Use all cores. A -j on the command line overrides this.
ifeq ($(MAKELEVEL),0)
MAKEFLAGS += -j$(shell nproc 2>/dev/null || echo 2)
endif
MAKEFLAGS += --no-print-directory
Q := $(if $(V),,@)
say = $(if $(V),,@printf '  %-6s %s\n' $(1) '$(patsubst $(BUILD_DIR)/%,%,$(2))')

# ------------------------------------------------------------------- what must be installed
# Checked first, because the rest of this file needs pkg-config. Only some goals install packages.
goals   := $(or $(MAKECMDGOALS),all)
needs   := $(if $(filter-out clean help uninstall lint format,$(goals)),build) \
           $(if $(filter test coverage,$(goals)),test) \
           $(if $(filter soak fuzz,$(goals))$(and $(filter test,$(goals)),$(THOROUGH)$(SANITIZE)),sanitizers) \
           $(if $(filter demo figures test,$(goals)),figures) \
           $(if $(filter test-browser contact-sheets,$(goals)),browser live) \
           $(if $(filter live,$(goals)),live) \
           $(if $(filter lint format,$(goals)),lint) $(if $(filter coverage,$(goals)),coverage) \
           $(if $(filter mpi,$(goals)),mpi)
installs := $(filter demo live figures test test-browser contact-sheets coverage lint,$(goals))
ifneq ($(strip $(needs)),)
ifneq ($(shell CC='$(CC)' LUA_SOURCE='$(LUA_SOURCE)' .ci/packages.sh \
           $(if $(installs),install,check) $(needs) >&2 && echo complete),complete)
$(error packages are missing)
endif
endif

# ------------------------------------------------------------------------------------- flags
ifneq ($(filter build,$(needs)),)
GLIB_CFLAGS := $(shell pkg-config --cflags glib-2.0 gmodule-no-export-2.0)
GLIB_LIBS   := $(shell pkg-config --libs glib-2.0 gmodule-no-export-2.0)
ZLIB_LIBS   := $(shell pkg-config --libs zlib)
SQLITE_CFLAGS := $(shell pkg-config --cflags sqlite3)
SQLITE_LIBS := $(shell pkg-config --libs sqlite3)
HASH_CFLAGS := $(shell pkg-config --cflags libxxhash)
HASH_LIBS   := $(shell pkg-config --libs libxxhash)
ZSTD_CFLAGS := $(shell pkg-config --cflags libzstd)
ZSTD_LIBS   := $(shell pkg-config --libs libzstd)
STATIC_LIBS := $(shell pkg-config --static --libs glib-2.0 gmodule-no-export-2.0 sqlite3 libxxhash \
                   libzstd zlib)
LUA_NAME    := $(shell for n in lua5.4 lua-5.4 lua54 lua; do \
                   pkg-config --exists "$$n >= 5.4" "$$n < 5.5" && echo $$n && break; done)
LUA_CFLAGS  := $(shell pkg-config --cflags $(LUA_NAME))
LUA_DIR     := $(shell pkg-config --variable=libdir $(LUA_NAME))
# Always the static library: only there can Lua's hidden seeds be replaced (see sim/sandbox).
LUA_ARCHIVE ?= $(firstword $(wildcard $(addprefix $(LUA_DIR)/,liblua5.4.a liblua.a \
                   lua5.4/liblua.a) $(shell pkg-config --variable=prefix $(LUA_NAME))/lib/liblua5.4.a))
endif

# Every function __wrap_X(...) in sim/sandbox takes the place of X where Lua calls it.
open  := (
WRAPS := $(sort $(shell cat /dev/null $(wildcard sim/sandbox/*.c) | \
             grep -o '__wrap_[a-zA-Z0-9_]*$(open)' | tr -d '$(open)' | sed 's/__wrap_//'))

WARNINGS := -Wall -Wextra -Wno-missing-field-initializers -Wshadow -Wstrict-prototypes \
            -Wmissing-prototypes $(if $(WERROR),-Werror)
INSTRUMENTS := $(if $(SANITIZE),-fsanitize=$(SANITIZE) -fno-sanitize-recover=all \
                   -fno-omit-frame-pointer) $(if $(COVERAGE),--coverage -fprofile-update=atomic)
# The list of the headers of an object names it by the variable: BUILD_DIR can be absolute in one
# call of make, and relative in the next.
DEPEND = -MMD -MP -MT $(patsubst $(BUILD_DIR)/%,\$${BUILD_DIR}/%,$@)
# No contraction of a*b+c: results must not depend on the processor. No vectors for the members of
# structures: to put them together takes longer than to store them one by one. Each function begins
# a cache line: otherwise a change in one function moves the others, and the speed by up to 3 %.
# Without its option, gcc need not set more than the first member of a union to {0}.
COMMON = -std=gnu23 $(WARNINGS) $(CFLAGS) -ffp-contract=off -fno-tree-slp-vectorize \
         -falign-functions=64 $(ZERO_UNIONS) $(INSTRUMENTS) $(DEPEND) -Iinclude
HOST_CFLAGS = $(COMMON) -Isim -DDASIM_VERSION='"$(VERSION)"' \
    $(if $(strip $(INSTRUMENTS)),-DDASIM_INSTRUMENTED) $(HASH_CFLAGS) \
    $(if $(filter $(MAIN),$<),-include $(BUILD_DIR)/commit.h) \
    $(if $(filter sim/sweep/cells.c,$<),-include $(BUILD_DIR)/run_sources.h) \
    $(if $(filter sim/base/% sim/kernel/%,$<),,$(GLIB_CFLAGS)) \
    $(if $(filter sim/script/% sim/sandbox/% tests/unit/script/% tests/unit/sandbox/%,$<),\
        $(LUA_CFLAGS)) \
    $(if $(filter sim/export/% tests/unit/export/% tests/fuzz/%,$<),$(ZSTD_CFLAGS)) \
    $(if $(filter sim/sweep/% sim/report/% tests/fuzz/%,$<),$(SQLITE_CFLAGS))
# The macros of Criterion make much code that runs once: to optimise it takes longer than all tests.
# clang warns of their comparisons, and of lists of scenarios whose strings have several lines.
UNIT_CFLAGS = $(HOST_CFLAGS) $(if $(DEBUG),,-O0 -g1) \
    $(if $(findstring clang,$(CC)),-Wno-sign-compare -Wno-string-concatenation -Wno-format-zero-length)
LUA := $(abspath $(BUILD_DIR))/liblua.a
HOST_LIBS := $(LUA) $(GLIB_LIBS) $(SQLITE_LIBS) $(HASH_LIBS) $(ZSTD_LIBS) $(ZLIB_LIBS) -lm
HOST_LDFLAGS := $(CFLAGS) $(INSTRUMENTS) $(LDFLAGS)
# gold needs a third of the time of the usual linker.
UNIT_LDFLAGS := $(if $(shell command -v ld.gold),-fuse-ld=gold) $(HOST_LDFLAGS) \
    -Wl,--export-dynamic-symbol=mbedtls_x509_crt_parse_file
# The program contains these libraries if the system has archives of all of them: it then starts in
# half the time, and also runs where they are not installed.
contained := $(filter-out -lm -ldl -lrt -lpthread,$(sort $(filter -l%,$(STATIC_LIBS))))
archives := $(shell for name in $(contained:-l%=%); do $(CC) -print-file-name=lib$$name.a; done)
PROGRAM_LIBS := $(if $(filter-out /%,$(archives)),$(HOST_LIBS),$(LUA) -Wl,--start-group \
                    $(archives) -Wl,--end-group -static-libgcc -pthread -lm)

# $(call accepts,FLAG): the flag if the compiler knows it.
accepts = $(shell echo | $(CC) -Werror $(1) -x c -c -o /dev/null - 2>/dev/null && echo '$(1)')

ZERO_UNIONS := $(call accepts,-fzero-init-padding-bits=unions)

# A module links against no library, so a call of one by mistake fails here. dasim.pc has the same
# flags. Code that uses a NULL pointer must crash, and an endless loop must not end; the compiler
# must not remove them.
MODULE_CFLAGS := -fPIC -fvisibility=hidden -fno-stack-protector -U_FORTIFY_SOURCE \
    -fno-delete-null-pointer-checks $(call accepts,-fno-finite-loops)
MODULE_LDFLAGS := -shared -nostdlib -Wl,-z,defs -Wl,-z,relro -Wl,-z,now
MODULE_LIBS := -ldasim-module -lgcc
# A foreign module contains a C library under test, and calls some functions of the machine's.
FOREIGN_LDFLAGS := $(MODULE_LDFLAGS) -Wl,-Bsymbolic -Wl,--exclude-libs,ALL
# It always gets the abort() of dasim, because libgcc calls that function for -ftrapv.
FOREIGN_LIBS := -Wl,-u,abort -ldasim-foreign -Wl,--as-needed -lm -lc -lgcc
# An instrumented module needs the runtime of the sanitizer.
MODULE_LINK := $(if $(strip $(INSTRUMENTS)),-shared $(INSTRUMENTS),$(MODULE_LDFLAGS) \
                   -L$(abspath $(BUILD_DIR)) $(MODULE_LIBS))

# ------------------------------------------------------------------------------------- files
MODULE_CANARY := sim/plugin/module_canary.c
MODULE_SOURCES := sim/plugin/module_memory.c $(MODULE_CANARY)
MAIN     := sim/cli/main.c
MPI_MAIN := sim/mpi/main.c
FOREIGN_END := sim/foreign/after_variables.c
FOREIGN_SOURCES := $(filter-out $(FOREIGN_END),$(sort $(wildcard sim/foreign/*.c)))
SOURCES  := $(filter-out $(MAIN) $(MPI_MAIN) $(MODULE_SOURCES) sim/foreign/% sim/live/%,\
                $(sort $(wildcard sim/*/*.c)))
object    = $(patsubst %.c,$(BUILD_DIR)/obj/%.o,$(1))
OBJECTS  := $(call object,$(SOURCES)) $(BUILD_DIR)/obj/html_page.o $(BUILD_DIR)/obj/live_sources.o \
            $(BUILD_DIR)/obj/built_in_files.o
VIEWER   := $(sort $(wildcard plots/viewer/*))
ARCHIVE  := $(BUILD_DIR)/libdasim.a
MODULE_ARCHIVE := $(BUILD_DIR)/libdasim-module.a
FOREIGN_ARCHIVE := $(BUILD_DIR)/libdasim-foreign.a
FOREIGN_LAST := $(BUILD_DIR)/dasim-foreign.o
PROGRAM  := $(if $(wildcard $(MAIN)),$(BUILD_DIR)/dasim)
ALGORITHMS := $(sort $(wildcard algorithms/*/*.c))
# A large algorithm has more files in a folder of its name.
ALGORITHM_PARTS := $(sort $(wildcard algorithms/*/*/*.c))
parts_of = $(call object,$(filter algorithms/$(1)/%,$(ALGORITHM_PARTS)))
MODULES  := $(patsubst algorithms/%.c,$(BUILD_DIR)/modules/%.so,$(ALGORITHMS))

UNIT_SOURCES := $(sort $(wildcard tests/unit/*/*.c))
UNIT_FOLDERS := $(sort $(patsubst tests/unit/%/,%,$(dir $(UNIT_SOURCES))))
UNIT_TESTS   := $(addprefix $(BUILD_DIR)/unit/,$(UNIT_FOLDERS))
# Most tests are compiled without optimisation; these ones calculate much themselves.
UNIT_OPTIMISED := $(filter %_fuzz_test.c %/statistics/coverage_test.c tests/unit/explore/plain_%,\
                    $(UNIT_SOURCES))
UNIT_HEADER  := $(BUILD_DIR)/unit.h
GLIB_HEADER  := $(BUILD_DIR)/glib.h
BENCH_SOURCES := $(sort $(wildcard tests/bench/*.c))
BENCH        := $(if $(BENCH_SOURCES),$(BUILD_DIR)/bench)
BENCH_MODULES := $(patsubst tests/bench/modules/%.c,$(BUILD_DIR)/bench-modules/%.so,\
                   $(sort $(wildcard tests/bench/modules/*.c)))

STATES := $(if $(wildcard tests/browser/states.c),$(BUILD_DIR)/browser-states)
SOAK := $(if $(wildcard tests/soak/soak.c),$(BUILD_DIR)/soak)
FUZZ_SOURCES := $(sort $(wildcard tests/fuzz/*.c))
FUZZ := $(if $(FUZZ_SOURCES),$(BUILD_DIR)/fuzz)

STAMP := $(BUILD_DIR)/flags

# Before the goals, which need the name of its result.
include sim/live/live.mk

# ------------------------------------------------------------------------------------- goals
.PHONY: all live lecture demo certificates figures test test-sanitized test-browser contact-sheets lint format bench mpi soak fuzz coverage install uninstall clean help FORCE
all: $(PROGRAM) $(MODULES) $(MODULE_ARCHIVE) $(FOREIGN_ARCHIVE) $(FOREIGN_LAST) $(ARCHIVE) \
     $(BUILD_DIR)/dasim.pc $(BUILD_DIR)/dasim-foreign.pc ## build the simulator and its algorithms

demo: all ## build, run two locks over ten cloud regions, draw pages and a figure
	+$(Q)$(MAKE) live || echo '  The pages show runs, but cannot repeat them: "make live" has failed.'
	$(Q)set -e; mkdir -p $(BUILD_DIR)/demo; for scenario in $(DEMO_SCENARIOS); do echo; \
	    $(BUILD_DIR)/dasim run $$scenario \
	        --trace $(BUILD_DIR)/demo/$$(basename $$scenario .lua).html; done; echo
	$(Q)rm -f $(addprefix $(BUILD_DIR)/demo/locks.db,-wal -shm -journal) $(BUILD_DIR)/demo/locks.db
	$(Q)$(BUILD_DIR)/dasim sweep scenarios/compare/locks_ten_regions.lua --quiet --seeds 1..10 \
	    --set entries=20 --grid think=10ms,100ms,1s,10s,100s --out $(BUILD_DIR)/demo/locks.db \
	    --vary algorithm=coordinator,maekawa,raymond,ricart_agrawala,suzuki_kasami,token_ring
	$(Q)$(BUILD_DIR)/dasim plot $(BUILD_DIR)/demo/locks.db --figure messages_per_entry \
	    -o $(BUILD_DIR)/demo >/dev/null
	+$(Q)test ! -e $(LIVE_FILE) || $(MAKE) lecture >/dev/null
	@echo '  Pages for a browser    $(abspath $(BUILD_DIR))/demo/cloud_*.html'
	@test ! -e $(LIVE_FILE) || echo '  A lecture, one page    $(abspath $(BUILD_DIR))/lecture.html'
	@echo '  Six locks in a figure  $(abspath $(BUILD_DIR))/demo/messages_per_entry.svg'

lecture: all ## all lessons in one page, lecture.html, and those of the textbook; needs make live
	$(Q)for folder in lecture textbook; do $(BUILD_DIR)/dasim view --lessons scenarios/$$folder/*.lua \
	    --out $(BUILD_DIR)/$$folder.html && \
	    echo "  $(abspath $(BUILD_DIR))/$$folder.html" || exit 1; done

# Open MPI is tested if it is installed.
MPI_TESTED := $(if $(strip $(INSTRUMENTS)),,$(if $(filter test soak,$(goals)),$(if \
    $(shell command -v mpicc && command -v mpirun),$(BUILD_DIR)/dasim-mpi)))

# If this machine has compiled the simulator for pages, it must link and be as new as dasim.
test: all $(if $(wildcard $(LIVE_OBJECTS)),live) $(MPI_TESTED) $(UNIT_TESTS) $(BENCH_MODULES) $(SOAK) $(FUZZ) ## build and run the tests (THOROUGH=1: all); the last line counts the checks
	$(Q)env -u MAKEFLAGS -u MFLAGS -u MAKELEVEL BUILD_DIR='$(abspath $(BUILD_DIR))' \
	    DASIM='$(abspath $(BUILD_DIR))/dasim' SRC='$(CURDIR)' CC='$(CC)' CFLAGS='$(CFLAGS)' \
	    SANITIZE='$(SANITIZE)' COVERAGE='$(COVERAGE)' LIVE_SOURCES='$(LIVE_SOURCES)' tests/run $(UNIT_TESTS)

# npm installs only the driver of the browser, into the build folder.
BROWSER_DRIVER := $(BUILD_DIR)/browser/node_modules/puppeteer-core/package.json
test-browser: all live $(STATES) $(BROWSER_DRIVER) ## test the HTML page in Chromium and Firefox
	$(Q)BUILD_DIR='$(abspath $(BUILD_DIR))' DASIM='$(abspath $(BUILD_DIR))/dasim' SRC='$(CURDIR)' \
	    node tests/browser/main.js

contact-sheets: all $(BROWSER_DRIVER) ## pictures of the page of every lesson, into build/browser/contact-sheets
	$(Q)BUILD_DIR='$(abspath $(BUILD_DIR))' DASIM='$(abspath $(BUILD_DIR))/dasim' SRC='$(CURDIR)' \
	    ONLY=layout BROWSERS=chromium SHEETS=1 node tests/browser/main.js

certificates: all ## what `dasim explore` says of each lock, as a table for scenarios/README.md
	$(Q)SRC=. DASIM=$(BUILD_DIR)/dasim tests/docs/certificates

figures: all ## draw every figure that a README mentions, into build/figures
	$(Q)DASIM='$(abspath $(BUILD_DIR))/dasim' plots/figures.sh '$(abspath $(BUILD_DIR))/figures'

lint: ## check which folder includes which, layout and formatting
	$(Q)tests/lint.sh

format: ## apply .clang-format to every C file
	$(Q)$$(.ci/tool.sh clang-format) -i $(shell find sim algorithms include scenarios tests -name '*.[ch]')

bench: all $(BENCH) $(BENCH_MODULES) $(BUILD_DIR)/dasim-unguarded ## measure the speed; PARTS="runs sweeps": only these
	$(Q)$(BENCH) $(BUILD_DIR) $(BUILD_DIR)/bench.json $(PARTS)

mpi: all $(BUILD_DIR)/dasim-mpi ## build dasim-mpi: sweeps on many machines (needs Open MPI)

# The unit tests that include tests/unit/random_cases.h.
UNIT_SOAKED := $(addprefix $(BUILD_DIR)/unit/,check export)
soak: all $(MPI_TESTED) $(SOAK) $(UNIT_SOAKED) ## long random tests: 100,000 runs of each scenario in tests/soak (SEEDS=1..N)
	$(Q)for program in $(UNIT_SOAKED); do BUILD_DIR='$(abspath $(BUILD_DIR))' SRC='$(CURDIR)' \
	    ALL_CASES=1 $$program || exit 1; done
	$(Q)BUILD_DIR='$(abspath $(BUILD_DIR))' SRC='$(CURDIR)' SEEDS='$(or $(SEEDS),1..100000)' \
	    tests/soak/run
	$(Q)BUILD_DIR='$(abspath $(BUILD_DIR))' DASIM='$(abspath $(BUILD_DIR))/dasim' \
	    SRC='$(CURDIR)' CC='$(CC)' KILLS=100 tests/sweep/run
	$(Q)BUILD_DIR='$(abspath $(BUILD_DIR))' DASIM='$(abspath $(BUILD_DIR))/dasim' \
	    SRC='$(CURDIR)' CC='$(CC)' NODES=2,3,4,5,7,8,9,13,16,21,25,31,36,49,64 tests/complexity/run
	$(Q)BUILD_DIR='$(abspath $(BUILD_DIR))' SRC='$(CURDIR)' CC='$(CC)' \
	    OPERATIONS='$(or $(OPERATIONS),2000000)' tests/channel/run
	$(Q)BUILD_DIR='$(abspath $(BUILD_DIR))' DASIM='$(abspath $(BUILD_DIR))/dasim' \
	    SRC='$(CURDIR)' CC='$(CC)' OPERATIONS='$(or $(OPERATIONS),500000)' tests/sockets/run
	$(Q)BUILD_DIR='$(abspath $(BUILD_DIR))' DASIM='$(abspath $(BUILD_DIR))/dasim' \
	    SRC='$(CURDIR)' CC='$(CC)' SEEDS=1..10000 tests/chaos/run
	$(Q)BUILD_DIR='$(abspath $(BUILD_DIR))' DASIM='$(abspath $(BUILD_DIR))/dasim' \
	    SRC='$(CURDIR)' CC='$(CC)' PROTOCOLS='$(or $(PROTOCOLS),1000)' tests/explore/run
	$(Q)BUILD_DIR='$(abspath $(BUILD_DIR))' DASIM='$(abspath $(BUILD_DIR))/dasim' \
	    SRC='$(CURDIR)' SEEDS=1..3000 tests/more_time/run
	$(Q)BUILD_DIR='$(abspath $(BUILD_DIR))' DASIM='$(abspath $(BUILD_DIR))/dasim' \
	    SEEDS=50 tests/wild/run
	$(Q)BUILD_DIR='$(abspath $(BUILD_DIR))' DASIM='$(abspath $(BUILD_DIR))/dasim' \
	    SRC='$(CURDIR)' ALL_CASES=1 tests/determinism/run
	+$(Q)$(MAKE) test-sanitized

test-sanitized: ## run all suites with the address and undefined-behaviour sanitizers (about an hour)
	+$(Q)$(MAKE) test BUILD_DIR='$(BUILD_DIR)/sanitized' SANITIZE=address,undefined

# The programs that read the inputs have sanitizers; the one that makes the corpus has none.
FUZZ_COMPILERS := $(GCC) $(CLANG)
fuzz: all ## read 10,000 damaged files of each kind with sanitizers of gcc and clang (INPUTS=0..N)
	+$(Q)for compiler in $(FUZZ_COMPILERS); do $(MAKE) '$(BUILD_DIR)'/fuzz-$$compiler/fuzz \
	    BUILD_DIR='$(BUILD_DIR)'/fuzz-$$compiler CC=$$compiler CFLAGS='-O1 -g' COVERAGE= \
	    SANITIZE=address,undefined || exit 1; done
	$(Q)BUILD_DIR='$(abspath $(BUILD_DIR))' DASIM='$(abspath $(BUILD_DIR))/dasim' SRC='$(CURDIR)' \
	    FUZZ='$(foreach compiler,$(FUZZ_COMPILERS),$(abspath $(BUILD_DIR))/fuzz-$(compiler)/fuzz)' \
	    INPUTS='$(or $(INPUTS),0..9999)' tests/fuzz/run

coverage: ## measure the coverage of the tests; fails below 90 % of the lines
	$(Q)find $(BUILD_DIR)/coverage -name '*.gcda' -delete 2>/dev/null || true
	+$(Q)SKIP_SUITES='determinism install' $(MAKE) test BUILD_DIR='$(BUILD_DIR)/coverage' \
	    CC=$(GCC) CFLAGS='-O0 -g' COVERAGE=1 SANITIZE=
	$(Q)gcovr --root . --object-directory '$(BUILD_DIR)/coverage' --filter 'sim/' \
	    --filter 'algorithms/' --exclude 'sim/plugin/module_' --exclude-unreachable-branches \
	    --sort-percentage --fail-under-line 90 '$(BUILD_DIR)/coverage/obj'

install: all ## copy to DESTDIR/PREFIX (default /usr/local)
	$(Q)BUILD_DIR='$(BUILD_DIR)' PREFIX='$(PREFIX)' DESTDIR='$(DESTDIR)' .ci/install.sh install

uninstall: ## remove exactly what install put there
	$(Q)PREFIX='$(PREFIX)' DESTDIR='$(DESTDIR)' .ci/install.sh uninstall

clean: ## remove the build folder
	$(Q)if [ -e '$(STAMP)' ]; then rm -rf '$(BUILD_DIR)'; fi

help: ## print this list
	@echo 'make [GOAL] [VARIABLE=value]...'
	@echo
	@sed -n 's/^\([a-z-]*\):[^#]*## \(.*\)/\1|\2/p' Makefile sim/live/live.mk | \
	    while IFS='|' read -r goal text; do printf '  %-12s %s\n' "$$goal" "$$text"; done
	@echo
	@printf '  %-12s %s\n' \
	    BUILD_DIR 'folder for all results (default: build)' CC 'GCC 16 (the default) or Clang 22, or later' \
	    CFLAGS 'optimisation and debugging (default: -O2 -g)' DEBUG '1: -O0 -g3' \
	    SANITIZE 'address,undefined: build with sanitizers' WERROR '1: warnings are errors' \
	    PREFIX 'folder for make install (default: /usr/local)' DESTDIR 'put before PREFIX, for packagers' \
	    V '1: show the commands'

# ------------------------------------------------------------------------------------- rules
$(call object,$(MAIN)): $(BUILD_DIR)/commit.h
$(call object,sim/sweep/cells.c): $(BUILD_DIR)/run_sources.h

# The kernel is linked in one piece. Scattered over the program, it made long runs 1 % slower.
KERNEL := $(filter sim/kernel/%,$(SOURCES))
$(BUILD_DIR)/dasim: $(call object,$(KERNEL))
$(BUILD_DIR)/dasim-unguarded: $(KERNEL:sim/kernel/%.c=$(BUILD_DIR)/unguarded/%.o)
$(BUILD_DIR)/dasim $(BUILD_DIR)/dasim-unguarded: $(call object,$(MAIN)) $(ARCHIVE) $(LUA)
	$(call say,LINK,$@)
	$(Q)$(CC) $(HOST_LDFLAGS) -o $@.linked $(filter %.o,$^) $(ARCHIVE) $(PROGRAM_LIBS)
	$(Q)rm -f $@ && cp $@.linked $@ && rm $@.linked # a file in one piece starts a tenth faster

$(BUILD_DIR)/dasim-mpi: $(MPI_MAIN) $(ARCHIVE) $(LUA) $(STAMP)
	$(call say,MPI,$@)
	$(Q)OMPI_CC='$(CC)' mpicc $(HOST_CFLAGS) -MF $(BUILD_DIR)/dasim-mpi.d $(HOST_LDFLAGS) -o $@ \
	    $< $(ARCHIVE) $(HOST_LIBS)

# A copy of the system's library, with the calls that __wrap_X functions take over.
$(LUA): $(LUA_ARCHIVE) $(STAMP)
	$(call say,LUA,$@)
	$(Q)rm -rf $@ $(BUILD_DIR)/lua && mkdir -p $(BUILD_DIR)/lua/system
	$(Q)cd $(BUILD_DIR)/lua/system && $(AR) x '$(abspath $(LUA_ARCHIVE))' && for object in *.o; do \
	    $(LD) -r $(addprefix --wrap=,$(WRAPS)) $$object -o ../$$object || exit 1; done
	$(Q)$(AR) rcsD $@ $(BUILD_DIR)/lua/*.o

$(ARCHIVE): $(OBJECTS) $(BUILD_DIR)/sources
	$(call say,AR,$@)
	$(Q)rm -f $@ && ar rcsD $@ $(OBJECTS)

# The HTML page that shows a run, built into the program. ccache does not see a change of an embedded
# file, so the source has its checksum.
$(BUILD_DIR)/html_page.c: $(VIEWER)
	$(call say,PAGE,$@)
	@mkdir -p $(@D)
	$(Q)plots/viewer/join.sh >$(BUILD_DIR)/page.html
	$(Q){ echo '#include <stddef.h>'; echo 'extern const unsigned char html_page[];'; \
	    echo 'extern const size_t html_page_size;'; echo 'const unsigned char html_page[] = {'; \
	    echo "#embed \"page.html\" // $$(cksum <$(BUILD_DIR)/page.html)"; echo '};'; \
	    echo 'const size_t html_page_size = sizeof html_page;'; } >$@

# Files that are built into the program: scripts for `dasim plot`, examples for `dasim new`.
BUILT_IN := $(sort $(wildcard plots/*.gp sim/cli/templates/*.c sim/cli/templates/*.lua))
$(BUILD_DIR)/built_in_files.c: $(BUILT_IN)
	$(call say,PAGE,$@)
	@mkdir -p $(@D)
	$(Q){ echo '#include "cli/built_in.h"'; echo 'const built_in_file built_in_files[] = {'; \
	    for f in $^; do printf '    {"%s", (const char[]){\n#embed <%s> suffix(,) // %s\n    0}},\n' \
	    "$${f##*/}" $$f "$$(cksum <$$f)"; done; echo '    {}};'; } >$@

$(BUILD_DIR)/obj/built_in_files.o: $(BUILD_DIR)/built_in_files.c $(STAMP)
	$(call say,CC,$<)
	@mkdir -p $(@D)
	$(Q)$(CC) $(COMMON) -Isim --embed-dir=. -c -o $@ $<

# With PKG_CONFIG_PATH=build, modules can be built without an installed dasim.
# Local variables of users' modules have the same values in each run, also before their first write.
# A write past their end is found before the function returns (sim/plugin/canary.h).
# If a list such as .messages is out of order, its final {0} replaces an entry; the compiler warns.
# With probes of the stack, a local array with a negative length fills the stack; without them, it
# would cover the frames of dasim.
USER_CFLAGS = $(MODULE_CFLAGS) -DDASIM_KEEP_MISTAKES \
    $(call accepts,-ftrivial-auto-var-init=pattern) \
    $(call accepts,-Woverride-init) $(call accepts,-fstack-clash-protection) \
    $(call accepts,-fstack-protector-strong -mstack-protector-guard=global)
$(BUILD_DIR)/%.pc: include/%.pc.in Makefile $(STAMP)
	$(Q)sed -e 's|@VERSION@|$(VERSION)|' \
	    -e 's|@MODULE_CFLAGS@|$(USER_CFLAGS)|' \
	    -e 's|@MODULE_LDFLAGS@|$(MODULE_LDFLAGS)|' -e 's|@MODULE_LIBS@|$(MODULE_LIBS)|' \
	    -e 's|@FOREIGN_LDFLAGS@|$(FOREIGN_LDFLAGS)|' -e 's|@FOREIGN_LIBS@|$(FOREIGN_LIBS)|' \
	    -e 's|^includedir=.*|includedir=$(CURDIR)/include|' \
	    -e 's|^libdir=.*|libdir=$(abspath $(BUILD_DIR))|' $< >$@

$(BUILD_DIR)/obj/html_page.o $(BUILD_DIR)/obj/live_sources.o: $(BUILD_DIR)/obj/%.o: $(BUILD_DIR)/%.c $(STAMP)
	$(call say,CC,$<)
	@mkdir -p $(@D)
	$(Q)$(CC) $(COMMON) -c -o $@ $<

$(MODULE_ARCHIVE): $(call object,$(MODULE_SOURCES))
	$(call say,AR,$@)
	$(Q)rm -f $@ && ar rcsD $@ $^

# The "last calls" before a crash name only those of these functions that a library can call: the
# static ones have no names, and the others stay on the stack.
$(FOREIGN_ARCHIVE): $(call object,$(FOREIGN_SOURCES) $(MODULE_CANARY))
	$(call say,AR,$@)
	$(Q)rm -f $@ && ar rcsD $@ $^ && strip -D --discard-all $@

$(FOREIGN_LAST): $(call object,$(FOREIGN_END))
	$(Q)cp $< $@

$(call object,$(FOREIGN_SOURCES) $(FOREIGN_END)): $(BUILD_DIR)/obj/%.o: %.c $(STAMP)
	$(call say,CC,$<)
	@mkdir -p $(@D)
	$(Q)$(CC) -std=gnu23 $(WARNINGS) -O2 -fno-builtin -ffp-contract=off $(DEPEND) $(MODULE_CFLAGS) -Iinclude -Isim \
	    $(ZERO_UNIONS) -fno-optimize-sibling-calls -c -o $@ $<

# The compiler must not turn the loop of memcpy into a call of memcpy. Never instrumented: it goes
# into modules that are built elsewhere.
$(call object,$(MODULE_SOURCES)): $(BUILD_DIR)/obj/%.o: %.c $(STAMP)
	$(call say,CC,$<)
	@mkdir -p $(@D)
	$(Q)$(CC) -std=gnu23 $(WARNINGS) -O2 -fno-builtin -ffreestanding $(DEPEND) -Isim \
	    $(call accepts,-fno-tree-loop-distribute-patterns) $(MODULE_CFLAGS) -c -o $@ $<

# As with dasim.pc, a handler stays on the stack during its last call: --stop-at looks for it there.
$(BUILD_DIR)/obj/algorithms/%.o: algorithms/%.c $(STAMP)
	$(call say,CC,$<)
	@mkdir -p $(@D)
	$(Q)$(CC) $(COMMON) $(MODULE_CFLAGS) -fno-optimize-sibling-calls -c -o $@ $<

$(BUILD_DIR)/obj/tests/bench/modules/%.o: tests/bench/modules/%.c $(STAMP)
	$(call say,CC,$<)
	@mkdir -p $(@D)
	$(Q)$(CC) $(COMMON) $(MODULE_CFLAGS) -c -o $@ $<

# $(call precompiled,HEADER): the option for it. A file that defines _GNU_SOURCE cannot use it.
precompiled = $$(grep -q '^.define _GNU_SOURCE' $< || echo -include $(1))

# The compiler reads the headers of GLib once, not again for each file: a fifth of its time.
$(GLIB_HEADER).gch: $(STAMP)
	$(call say,CC,$(GLIB_HEADER))
	$(Q)echo '#include <gmodule.h>' >$(GLIB_HEADER)
	$(Q)$(CC) $(HOST_CFLAGS) -x c-header -o $@ $(GLIB_HEADER)

WITHOUT_GLIB := sim/base/% sim/confine/% sim/kernel/% sim/statistics/%
$(call object,$(filter-out $(WITHOUT_GLIB),$(SOURCES))): $(BUILD_DIR)/obj/%.o: %.c $(GLIB_HEADER).gch
	$(call say,CC,$<)
	@mkdir -p $(@D)
	$(Q)$(CC) $(call precompiled,$(GLIB_HEADER)) $(HOST_CFLAGS) -c -o $@ $<

# The same for unit tests, with the headers of Criterion. Helpers read their headers themselves.
$(UNIT_HEADER).gch: $(STAMP)
	$(call say,CC,$(UNIT_HEADER))
	$(Q)printf '#include <%s>\n' criterion/criterion.h glib.h >$(UNIT_HEADER)
	$(Q)$(CC) $(UNIT_CFLAGS) -x c-header -o $@ $(UNIT_HEADER)

$(call object,$(filter-out $(UNIT_OPTIMISED),$(UNIT_SOURCES))): $(BUILD_DIR)/obj/%.o: %.c \
        $(UNIT_HEADER).gch
	$(call say,CC,$<)
	@mkdir -p $(@D)
	$(Q)$(CC) $(UNIT_CFLAGS) -c -o $@ $< $(if $(filter %_test.c,$<),$(call precompiled,$(UNIT_HEADER)))

$(BUILD_DIR)/obj/%.o: %.c $(STAMP)
	$(call say,CC,$<)
	@mkdir -p $(@D)
	$(Q)$(CC) $(HOST_CFLAGS) -c -o $@ $<

.SECONDEXPANSION:
$(BUILD_DIR)/modules/%.so: $(BUILD_DIR)/obj/algorithms/%.o $(MODULE_ARCHIVE) \
        $(BUILD_DIR)/module-sources $$(call parts_of,$$*)
	$(call say,MODULE,$@)
	@mkdir -p $(@D)
	$(Q)$(CC) $(CFLAGS) $(LDFLAGS) -o $@ $(filter %.o,$^) $(MODULE_LINK)

$(BUILD_DIR)/bench-modules/%.so: $(BUILD_DIR)/obj/tests/bench/modules/%.o $(MODULE_ARCHIVE)
	$(call say,MODULE,$@)
	@mkdir -p $(@D)
	$(Q)$(CC) $(CFLAGS) $(LDFLAGS) -o $@ $< $(MODULE_LINK)

# One Criterion program for each folder of tests/unit.
define unit_rule
$(BUILD_DIR)/unit/$(1): $(call object,$(filter tests/unit/$(1)/%,$(UNIT_SOURCES))) $(ARCHIVE) \
        $(call object,tests/unit/no_certificates.c) $(LUA) $(BUILD_DIR)/sources
	$$(call say,LINK,$$@)
	@mkdir -p $$(@D)
	$$(Q)$$(CC) $$(UNIT_LDFLAGS) -o $$@ $$(filter %.o,$$^) $$(ARCHIVE) -lcriterion $$(HOST_LIBS)
endef
$(foreach folder,$(UNIT_FOLDERS),$(eval $(call unit_rule,$(folder))))

$(BUILD_DIR)/bench: $(call object,$(BENCH_SOURCES)) $(ARCHIVE) $(LUA) $(BUILD_DIR)/sources
	$(call say,LINK,$@)
	$(Q)$(CC) $(HOST_LDFLAGS) -o $@ $(call object,$(BENCH_SOURCES)) $(ARCHIVE) $(HOST_LIBS)

# dasim without the guards of its kernel, to measure what they cost.
$(BUILD_DIR)/unguarded/%.o: sim/kernel/%.c $(BUILD_DIR)/obj/sim/kernel/%.o
	@mkdir -p $(@D)
	$(Q)$(CC) $(HOST_CFLAGS) -DDASIM_UNGUARDED -c -o $@ $<

$(SOAK): $(call object,tests/soak/soak.c) $(ARCHIVE) $(LUA)
	$(call say,LINK,$@)
	$(Q)$(CC) $(HOST_LDFLAGS) -o $@ $< $(ARCHIVE) $(HOST_LIBS)

$(FUZZ): $(call object,$(FUZZ_SOURCES)) $(ARCHIVE) $(LUA)
	$(call say,LINK,$@)
	$(Q)$(CC) $(HOST_LDFLAGS) -o $@ $(call object,$(FUZZ_SOURCES)) $(ARCHIVE) $(HOST_LIBS)

$(STATES): $(call object,tests/browser/states.c) $(ARCHIVE) $(LUA)
	$(call say,LINK,$@)
	$(Q)$(CC) $(HOST_LDFLAGS) -o $@ $< $(ARCHIVE) $(HOST_LIBS)

$(BROWSER_DRIVER): tests/browser/package.json tests/browser/package-lock.json
	$(call say,NPM,$@)
	@mkdir -p $(BUILD_DIR)/browser
	$(Q)cp tests/browser/package.json tests/browser/package-lock.json $(BUILD_DIR)/browser/ && \
	    cd $(BUILD_DIR)/browser && npm ci --silent --no-audit --no-fund --ignore-scripts
	@touch $@

# These files change only if their content does: compiler and flags, and the lists of files (a
# removed file must disappear from the archive, and from the folder of modules).
$(STAMP): FORCE
	@mkdir -p $(@D); printf '%s\n' "$$($(CC) --version | head -n 1)" '$(CC) $(COMMON)' \
	    '$(HOST_LDFLAGS) $(PROGRAM_LIBS)' '$(MODULE_CFLAGS) $(MODULE_LINK)' \
	    '$(VERSION) $(LUA_ARCHIVE) $(WRAPS)' >$@.new; \
	    if cmp -s $@.new $@; then rm $@.new; else mv $@.new $@; fi

# The commit that `dasim --version` names. A source archive without git has none.
$(BUILD_DIR)/commit.h: FORCE
	@mkdir -p $(@D); commit=$$(git describe --always --dirty --abbrev=12 --exclude='*' 2>/dev/null); \
	    printf '#define DASIM_COMMIT "%s"\n' "$${commit:+ ($$commit)}" >$@.new; \
	    if cmp -s $@.new $@; then rm $@.new; else mv $@.new $@; fi

# The checksum of the sources that determine the result of a run. So a sweep does not take the
# results of another simulator for its own. Each module has its own digest.
RUN_FOLDERS := base check drive kernel observe plugin programs run sandbox script text
$(BUILD_DIR)/run_sources.h: FORCE
	@mkdir -p $(@D); sum=$$(cat $(sort $(wildcard include/*.h $(RUN_FOLDERS:%=sim/%/*.[ch]))) \
	    sim/sweep/result.c sim/sweep/worker.c | cksum); \
	    printf '#define DASIM_RUN_SOURCES "%08x"\n' "$${sum%% *}" >$@.new; \
	    if cmp -s $@.new $@; then rm $@.new; else mv $@.new $@; fi

# The checksum of what `make live` compiles. So dasim notices that the simulator for pages is old.
$(BUILD_DIR)/live_sources.c: FORCE
	@mkdir -p $(@D); sum=$$(cat $(LIVE_SOURCES) $(ALGORITHMS) $(ALGORITHM_PARTS) \
	    $(wildcard include/*.h $(addsuffix *.h,$(sort $(dir $(LIVE_SOURCES) $(ALGORITHMS))))) | \
	    cksum | tr ' ' -); \
	    printf 'extern const char live_sources[];\nconst char live_sources[] = "%s";\n' "$$sum" \
	    >$@.new; if cmp -s $@.new $@; then rm $@.new; else mv $@.new $@; fi

$(BUILD_DIR)/sources: FORCE
	@mkdir -p $(@D); printf '%s\n' $(SOURCES) $(UNIT_SOURCES) $(BENCH_SOURCES) >$@.new; \
	    if cmp -s $@.new $@; then rm $@.new; else mv $@.new $@; fi

$(BUILD_DIR)/module-sources: FORCE
	@mkdir -p $(@D); printf '%s\n' $(ALGORITHMS) $(ALGORITHM_PARTS) >$@.new; \
	    if cmp -s $@.new $@; then rm $@.new; \
	    else rm -rf '$(BUILD_DIR)/modules' && mv $@.new $@; fi

FORCE:

-include $(patsubst %.o,%.d,$(OBJECTS) $(call object,$(MAIN) $(MODULE_SOURCES) $(FOREIGN_SOURCES) $(FOREIGN_END) \
    $(ALGORITHMS) $(ALGORITHM_PARTS) $(UNIT_SOURCES) $(BENCH_SOURCES) $(FUZZ_SOURCES) tests/soak/soak.c \
    tests/browser/states.c) \
    $(patsubst $(BUILD_DIR)/bench-modules/%.so,\
    $(BUILD_DIR)/obj/tests/bench/modules/%.d,$(BENCH_MODULES)))
