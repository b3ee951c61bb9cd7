package main

import (
	"crypto/sha256"
	"crypto/subtle"
	"crypto/tls"
	"errors"
	"fmt"
	"net"
	"net/http"
	"net/http/pprof"
	"strings"
	"time"

	"ticketing/config"
	"ticketing/internal/connlimit"
	"ticketing/node"
)

// metricsConnections limits a metrics port that other machines can reach. Each can take half a megabyte.
const metricsConnections = 16

// serveAdmin serves metrics until the listener closes. On a loopback address, it also serves profiles, and the
// names of the background jobs that are due.
func serveAdmin(ln net.Listener, n *node.Node, cfg config.Config) error {
	mux := http.NewServeMux()
	if cfg.AdminRemote() {
		ln = tls.NewListener(connlimit.Listener(ln, metricsConnections), n.TLS())
		mux.Handle("GET /metrics", withToken(cfg.MetricsToken, n.Metrics()))
	} else {
		mux.Handle("GET /metrics", n.Metrics())
		mux.HandleFunc("GET /debug/pprof/", pprof.Index)
		mux.HandleFunc("GET /debug/pprof/cmdline", pprof.Cmdline)
		mux.HandleFunc("GET /debug/pprof/profile", pprof.Profile)
		mux.HandleFunc("GET /debug/pprof/symbol", pprof.Symbol)
		mux.HandleFunc("GET /debug/pprof/trace", pprof.Trace)
		mux.HandleFunc("GET /debug/jobs", func(w http.ResponseWriter, _ *http.Request) {
			for _, name := range n.DueJobs() {
				fmt.Fprintln(w, name)
			}
		})
	}
	s := &http.Server{Handler: mux, ReadHeaderTimeout: 5 * time.Second, MaxHeaderBytes: 16 << 10}
	err := s.Serve(ln)
	if errors.Is(err, net.ErrClosed) {
		return nil
	}
	return err
}

// withToken requires a bearer token, which it compares in constant time.
func withToken(token string, next http.Handler) http.Handler {
	want := sha256.Sum256([]byte(token))
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		scheme, given, _ := strings.Cut(r.Header.Get("Authorization"), " ")
		got := sha256.Sum256([]byte(given))
		if !strings.EqualFold(scheme, "Bearer") || subtle.ConstantTimeCompare(got[:], want[:]) != 1 {
			w.Header().Set("WWW-Authenticate", "Bearer")
			http.Error(w, "Send metrics.token as a bearer token.", http.StatusUnauthorized)
			return
		}
		next.ServeHTTP(w, r)
	})
}
