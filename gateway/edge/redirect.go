package edge

import (
	"net"
	"net/http"
	"strings"

	"ticketing/domain"
)

// Redirect returns the handler for the plain HTTP port of a TLS server. It redirects page navigations to HTTPS. Other
// requests fail, so that a client that sent credentials unencrypted notices.
func (g *Edge) Redirect() http.Handler {
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		for i := range protection {
			w.Header()[string(protection[i].Name)] = []string{string(protection[i].value)}
		}
		w.Header().Set("X-Request-Id", domain.NewID(0, g.Now(), Entropy()).String())
		target := g.secureURL(r.Host)
		switch {
		case target == "":
			plainProblem(w, http.StatusMisdirectedRequest, Details[http.StatusMisdirectedRequest])
		case !originForm([]byte(r.RequestURI)) || !canonicalPath([]byte(r.URL.EscapedPath()), []byte(r.URL.Path)):
			plainProblem(w, http.StatusBadRequest, Details[http.StatusBadRequest])
		case !navigates(r.Method, r.URL.Path, r.Header.Get("Sec-Fetch-Mode")):
			plainProblem(w, http.StatusForbidden, plainDetail)
		default:
			w.Header().Set("Location", target+r.RequestURI)
			w.WriteHeader(http.StatusPermanentRedirect)
		}
	})
}

const plainDetail = "Use HTTPS. This request was sent unencrypted, so change any password or token that it contained."

// navigates reports whether a request is a page navigation. Old browsers send no Sec-Fetch-Mode.
func navigates(method, path, mode string) bool {
	if (method != http.MethodGet && method != http.MethodHead) || path == "/api" || strings.HasPrefix(path, "/api/") {
		return false
	}
	return mode == "" || mode == "navigate"
}

// secureURL returns the HTTPS origin for the Host of a plain HTTP request, or "" if the host is not allowed. A Host
// without a port maps to the public URL if that has the same name, and otherwise to port 443, which may be forwarded to
// the listener. A Host with a port maps to the listener's port.
func (g *Edge) secureURL(host string) string {
	target := strings.ToLower(host)
	if public := HostOf(g.Config.PublicURL); strings.HasPrefix(public, target+":") {
		return "https://" + public
	}
	if name, _, err := net.SplitHostPort(target); err == nil {
		_, port, _ := net.SplitHostPort(g.listening())
		target = net.JoinHostPort(name, port)
	}
	if !(*g.hosts.Load())[target] {
		return ""
	}
	return "https://" + strings.TrimSuffix(target, ":443")
}

// plainProblem is [Problem] for net/http.
func plainProblem(w http.ResponseWriter, status int, detail string) {
	w.Header().Set("Content-Type", "application/problem+json")
	w.WriteHeader(status)
	_, _ = w.Write(problemBody(status, &domain.Error{Msg: detail, Code: codeOf(status)}, "", w.Header().Get("X-Request-Id")))
}
