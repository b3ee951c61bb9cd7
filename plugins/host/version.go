package host

import (
	"context"
	"errors"
	"sync"

	"github.com/tetratelabs/wazero"

	"ticketing/domain"
	"ticketing/plugins/compile"
	"ticketing/plugins/meter"
)

// A versionKey identifies a compiled module. It includes the operator's memory limit (0 if unset), because wazero has
// one limit per runtime.
type versionKey struct {
	digest domain.Digest
	pages  uint32
}

// A version is a compiled module and the runtime in which its instances live.
type version struct {
	*admittedModule
	key     versionKey
	pages   uint32 // the effective memory limit of each instance
	runtime wazero.Runtime
	code    wazero.CompiledModule
	cache   wazero.CompilationCache // nil if no cache directory is used
	refs    int                     // number of loaded rules that use it; held: Host.mu

	recycled sync.Pool // see linearMemory; scripts use that of their engine

	engine  *version // for a script, the shared owner of runtime and code
	payload []byte   // for a script, the data copied into each instance of the engine
}

// close frees the version's runtime or, for a script, releases its reference to the shared engine.
func (v *version) close() {
	if v.engine != nil {
		scriptEngines.release(v.engine)
		return
	}
	v.runtime.Close(context.Background())
	if v.cache != nil {
		v.cache.Close(context.Background())
	}
}

func closeVersions(versions []*version) {
	for _, v := range versions {
		v.close()
	}
}

// Compile implements domain.RuleEngine. It fills the compilation cache on disk, if there is one, and does not keep the
// version loaded.
func (h *Host) Compile(ctx context.Context, d domain.Digest) error {
	const op = "host.Compile"
	wasm, err := h.fetch(ctx, d)
	if err != nil {
		return domain.Wrap(op, err)
	}
	v, err := h.buildVersion(ctx, versionKey{digest: d}, wasm)
	if err != nil {
		return domain.Wrap(op, err)
	}
	v.close()
	return nil
}

// fetch reads a module or a stored list. The source has verified its digest.
func (h *Host) fetch(ctx context.Context, d domain.Digest) ([]byte, error) {
	wasm, err := h.source.Module(ctx, d)
	switch {
	case domain.KindOf(err) == domain.NotFound:
		return nil, domain.Errorf(domain.NotFound, "the module %v does not exist.", d)
	case errors.Is(err, context.Canceled), errors.Is(err, context.DeadlineExceeded):
		return nil, &domain.Error{Kind: domain.Unavailable, Msg: "The module could not be read in time.", Err: err}
	}
	return wasm, err
}

// buildVersion validates a module, instruments it with fuel metering and compiles it. A script uses the shared engine
// instead, if it can. The caller must close the version.
func (h *Host) buildVersion(ctx context.Context, key versionKey, wasm []byte) (*version, error) {
	if v, err := h.buildScript(ctx, key, wasm); v != nil || err != nil {
		return v, err
	}

	metered, m, err := meter.Rewrite(wasm, admissionLimits())
	if err != nil {
		return nil, err
	}

	a, err := admit(wasm, m)
	if err != nil {
		return nil, err
	}

	v := &version{admittedModule: a, key: key}
	if v.pages, err = h.memoryLimit(a, key.pages); err != nil {
		return nil, err
	}
	if err := h.compile(ctx, v, metered); err != nil {
		return nil, err
	}
	return v, nil
}

// memoryLimit returns a module's effective memory limit in pages, given the operator's limit (0 if unset). It returns
// Invalid if the module's initial memory is larger.
func (h *Host) memoryLimit(a *admittedModule, pages uint32) (uint32, error) {
	allowed := h.Effective(domain.Rule{Limits: domain.RuleLimits{MemoryPages: pages}}, a.manifest).MemoryPages
	if least := a.module.Memory.Min; least > allowed {
		return 0, invalid("The module needs %d KiB of memory; the limit is %d KiB. Raise limits.memoryPages in the "+
			"manifest, up to %d.",
			least*(pageSize>>10), allowed*(pageSize>>10), h.opts.Most.MemoryPages)
	}
	return allowed, nil
}

// compile sets the version's runtime and code. With a Compiler, a child process compiles the module into a cache
// directory first.
func (h *Host) compile(ctx context.Context, v *version, metered []byte) error {
	c := h.opts.Compiler
	if c == nil {
		return v.load(metered, h.opts.CodeCache)
	}
	dir, err := c.Ensure(ctx, metered)
	if err != nil {
		return err
	}
	return v.load(metered, dir)
}

// load creates the runtime and compiles the module. If dir is not empty, it is used as a compilation cache. After an
// error, nothing is left to close.
func (v *version) load(metered []byte, dir string) (err error) {
	const op = "host.load"
	config := compile.Config().WithMemoryLimitPages(v.pages)
	if dir != "" {
		if v.cache, err = wazero.NewCompilationCacheWithDir(dir); err != nil {
			return domain.Wrap(op, err)
		}
		config = config.WithCompilationCache(v.cache)
	}

	background := context.Background() // a canceled request must not leave a half-built runtime
	v.runtime = wazero.NewRuntimeWithConfig(background, config)
	defer func() {
		if r := recover(); r != nil { // wazero panics on some modules
			err = invalid("The module cannot be compiled.")
		}
		if err != nil {
			v.close()
		}
	}()
	if err := provideImports(background, v.runtime, v.module); err != nil {
		return domain.Wrap(op, err)
	}
	if v.code, err = v.runtime.CompileModule(background, metered); err != nil {
		return invalid("The module is malformed: %v.", err)
	}
	return nil
}
