package edge

import (
	"runtime"
	"testing"
	"weak"

	"github.com/valyala/fasthttp"
)

func TestStoppedServerReleasesTheEdge(t *testing.T) {
	e := newEdge(Config{Dev: true})
	e.Mount(nil)
	server := e.server
	ref := weak.Make(e)
	if err := e.Stop(t.Context()); err != nil {
		t.Fatal(err)
	}

	runtime.GC()
	if ref.Value() != nil {
		t.Error("the server keeps a stopped edge reachable")
	}

	var late fasthttp.RequestCtx
	server.Handler(&late)
	if status := late.Response.StatusCode(); status != fasthttp.StatusServiceUnavailable {
		t.Errorf("a request after Stop got status %d", status)
	}
}
