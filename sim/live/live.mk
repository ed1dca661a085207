# The simulator for the HTML page: WebAssembly, made by clang, lld and wasi-libc. `make live` builds
# $(BUILD_DIR)/live/simulator.wasm.gz.
LIVE_DIR  := $(BUILD_DIR)/live
LIVE_FILE := $(LIVE_DIR)/simulator.wasm.gz
LIVE_CC   := $(CLANG)
LUA_SOURCE ?= $(LIVE_DIR)/lua

# What a page needs: not the files that load modules, read traces or write other formats.
LIVE_SOURCES := $(sort $(wildcard $(foreach folder,base text kernel observe drive check sandbox \
                    script run live live/glib,sim/$(folder)/*.c))) \
                $(patsubst %,sim/plugin/%.c,assumptions services vet) \
                $(patsubst %,sim/export/%.c,html_about html_run latencies names remarks)
LIVE_SOURCES := $(filter-out sim/run/calls.c sim/run/crashes.c sim/run/module_watch.c \
                    sim/run/verify.c sim/script/disk.c,$(LIVE_SOURCES))
LIVE_LUA := lapi lauxlib lbaselib lcode lcorolib lctype ldebug ldo ldump lfunc lgc llex lmathlib \
            lmem lobject lopcodes lparser lstate lstring lstrlib ltable ltablib ltm lundump \
            lutf8lib lvm lzio
live_object = $(patsubst %.c,$(LIVE_DIR)/obj/%.o,$(1))
LIVE_OBJECTS := $(call live_object,$(LIVE_SOURCES) $(ALGORITHMS) $(ALGORITHM_PARTS)) \
                $(LIVE_LUA:%=$(LIVE_DIR)/obj/lua/%.o)

# The wasi-libc of Debian 12 is in folders with the former name of the target.
LIVE_FLAGS = --target=wasm32-wasip1 -isystem /usr/include/wasm32-wasi \
             -Oz -g0 -std=gnu23 -ffp-contract=off $(DEPEND) -Iinclude -Isim \
             -I$(LIVE_DIR)/include -D_WASI_EMULATED_SIGNAL -D_WASI_EMULATED_MMAN \
             -DDASIM_VERSION='"$(VERSION)"'
LIVE_HOST_FLAGS = $(LIVE_FLAGS) $(WARNINGS) -Isim/live/glib -I$(LUA_SOURCE)/src
LIVE_LINK := --target=wasm32-wasip1 -B/usr/lib/wasm32-wasi -L/usr/lib/wasm32-wasi \
             -mexec-model=reactor -O2 -lwasi-emulated-signal \
             -Wl,--export-table,--export=malloc,--strip-all,--stack-first,-z,stack-size=1048576

live: $(LIVE_FILE) ## build the simulator for the HTML page (WebAssembly)

# The file has the checksum of its sources as its name when it is compressed, and gzip keeps the name.
$(LIVE_FILE): $(LIVE_DIR)/simulator.wasm $(BUILD_DIR)/live_sources.c
	$(call say,GZIP,$@)
	$(Q)cd $(LIVE_DIR) && sum=$$(sed -n 's/.*"\(.*\)".*/\1/p' ../live_sources.c) && \
	    cp simulator.wasm $$sum && TZ=UTC touch -t 197001020000 $$sum && \
	    gzip -9c $$sum >$(@F) && rm $$sum

$(LIVE_DIR)/simulator.wasm: $(LIVE_OBJECTS) $(LIVE_DIR)/flags
	$(call say,LINK,$@)
	$(Q)$(LIVE_CC) -o $@ $(LIVE_OBJECTS) $(LIVE_LINK)

# Headers that the compiler's folders do not have: xxhash.h of this system, and two empty ones, which
# Lua includes, but does not need.
$(LIVE_DIR)/include/setjmp.h: $(firstword $(wildcard $(patsubst -I%,%/xxhash.h,$(HASH_CFLAGS)) \
        /usr/include/xxhash.h)) sim/live/live.mk
	@mkdir -p $(@D)
	$(Q)cp $< $(@D)/xxhash.h && : >$(@D)/lua5.4-deb-multiarch.h && : >$@

$(LIVE_DIR)/include/live_modules.h: $(BUILD_DIR)/module-sources
	@mkdir -p $(@D)
	$(Q)printf '%s\n' $(patsubst %.c,%,$(ALGORITHMS)) | \
	    sed 's|.*/\(.*\)/\(.*\)|MODULE(\1, \2)|' >$@

$(LIVE_DIR)/lua/src/lua.h:
	$(call say,LUA,$@)
	$(Q).ci/lua-source.sh $(LIVE_DIR)/lua

ifneq ($(LUA_SOURCE),$(LIVE_DIR)/lua)
$(LUA_SOURCE)/src/lua.h:
	@echo 'LUA_SOURCE=$(LUA_SOURCE): there is no src/lua.h; give the folder of the source of Lua 5.4' >&2
	@exit 1
endif

LIVE_READY := $(LUA_SOURCE)/src/lua.h $(LIVE_DIR)/include/setjmp.h \
              $(LIVE_DIR)/include/live_modules.h $(LIVE_DIR)/flags

$(LIVE_DIR)/flags: FORCE
	@mkdir -p $(@D); printf '%s\n' "$$($(LIVE_CC) --version | head -n 1)" '$(LIVE_HOST_FLAGS)' \
	    '$(LIVE_LINK) $(LIVE_SOURCES)' >$@.new; \
	    if cmp -s $@.new $@; then rm $@.new; else mv $@.new $@; fi

# In each file, calls of X go to __wrap_X if another file defines X. So the native library is linked.
$(LIVE_DIR)/obj/lua/%.o: $(LIVE_READY)
	$(call say,LIVE,$(@F))
	@mkdir -p $(@D)
	$(Q)source=$(LUA_SOURCE)/src/$*.c; $(LIVE_CC) $(LIVE_FLAGS) -w -DLUA_COMPAT_5_3 \
	    $$(for name in $(WRAPS); do \
	        grep -q "^[a-z].*[ *]$$name (" $$source || echo "-D$$name=__wrap_$$name"; done) \
	    -include sim/live/lua_settings.h -c -o $@ $$source

$(LIVE_DIR)/obj/algorithms/%.o: algorithms/%.c $(LIVE_READY)
	$(call say,LIVE,$<)
	@mkdir -p $(@D)
	$(Q)$(LIVE_CC) $(LIVE_FLAGS) -Ddasim_module=dasim_module_$(notdir $*) -c -o $@ $<

$(LIVE_DIR)/obj/%.o: %.c $(LIVE_READY)
	$(call say,LIVE,$<)
	@mkdir -p $(@D)
	$(Q)$(LIVE_CC) $(LIVE_HOST_FLAGS) -c -o $@ $<

-include $(LIVE_OBJECTS:.o=.d)
