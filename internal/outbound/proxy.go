package outbound

import (
	"bufio"
	"cmp"
	"context"
	"crypto/tls"
	"encoding/base64"
	"errors"
	"fmt"
	"io"
	"net"
	"net/http"
	"net/netip"
	"net/url"
	"slices"

	"golang.org/x/net/http/httpproxy"
)

// NewProxyAwareClient is [NewClient], except that https URLs follow HTTPS_PROXY and NO_PROXY. The client resolves the
// host itself and asks the proxy for a tunnel to the address that the guard has checked. Only if allow has 0.0.0.0/0,
// which leaves the filtering to the proxy, does the proxy get the host's name.
func NewProxyAwareClient(setting string, allow []netip.Prefix) *http.Client {
	return newProxyAwareClient(&tunnel{
		guard:    guard{allow, setting},
		proxyFor: httpproxy.FromEnvironment().ProxyFunc(),
		lookup:   net.DefaultResolver.LookupNetIP,
	})
}

func newProxyAwareClient(t *tunnel) *http.Client {
	client := NewClient(t.guard.setting, t.guard.allow)
	direct := client.Transport.(*http.Transport)
	proxied := direct.Clone()
	proxied.DialContext = t.dial
	client.Transport = &proxyTransport{direct, proxied, t}
	return client
}

type proxyTransport struct {
	direct, proxied *http.Transport
	tunnel          *tunnel
}

func (t *proxyTransport) RoundTrip(req *http.Request) (*http.Response, error) {
	if proxy, _ := t.tunnel.proxyFor(req.URL); proxy != nil && req.URL.Scheme == "https" {
		return t.proxied.RoundTrip(req)
	}
	return t.direct.RoundTrip(req)
}

// CloseIdleConnections is called by the method of [http.Client] with the same name.
func (t *proxyTransport) CloseIdleConnections() {
	t.direct.CloseIdleConnections()
	t.proxied.CloseIdleConnections()
}

// A tunnel connects through a proxy with HTTP CONNECT. The proxy itself may have any address, because the machine's
// administrator chose it.
type tunnel struct {
	guard    guard
	proxyFor func(*url.URL) (*url.URL, error)
	lookup   func(ctx context.Context, network, host string) ([]netip.Addr, error)
}

func (t *tunnel) dial(ctx context.Context, _, address string) (conn net.Conn, err error) {
	ctx, cancel := context.WithTimeout(ctx, connectTimeout)
	defer cancel()
	proxy, _ := t.proxyFor(&url.URL{Scheme: "https", Host: address})
	if proxy == nil || (proxy.Scheme != "http" && proxy.Scheme != "https") {
		return nil, errors.New("HTTPS_PROXY must be an http or https URL")
	}
	targets, err := t.targets(ctx, address)
	for _, target := range targets {
		if conn, err = connect(ctx, proxy, target); err == nil {
			return conn, nil
		}
		err = fmt.Errorf("proxy %s: %w", proxy.Host, err)
	}
	return nil, err
}

// targets returns what the proxy may be asked to connect to, or an error if there is nothing.
func (t *tunnel) targets(ctx context.Context, address string) (targets []string, err error) {
	if slices.ContainsFunc(t.guard.allow, func(p netip.Prefix) bool { return p.Bits() == 0 && p.Addr().Is4() }) {
		return []string{address}, nil
	}
	host, port, err := net.SplitHostPort(address)
	if err != nil {
		return nil, err
	}
	addresses, err := t.lookup(ctx, "ip", host)
	if len(addresses) == 0 {
		return nil, fmt.Errorf("%w; to let the proxy resolve names, add 0.0.0.0/0 to %s", err, t.guard.setting)
	}
	for _, a := range addresses {
		if err = t.guard.check(a); err == nil {
			targets = append(targets, net.JoinHostPort(a.Unmap().WithZone("").String(), port))
		}
	}
	return targets, err
}

func connect(ctx context.Context, proxy *url.URL, target string) (net.Conn, error) {
	dial := new(net.Dialer).DialContext
	port := "80"
	if proxy.Scheme == "https" {
		dial = new(tls.Dialer).DialContext
		port = "443"
	}
	conn, err := dial(ctx, "tcp", net.JoinHostPort(proxy.Hostname(), cmp.Or(proxy.Port(), port)))
	if err != nil {
		return nil, err
	}
	stop := context.AfterFunc(ctx, func() { _ = conn.Close() })
	err = requestTunnel(conn, proxy.User, target)
	if !stop() {
		return nil, ctx.Err()
	} else if err != nil {
		return nil, errors.Join(err, conn.Close())
	}
	return conn, nil
}

func requestTunnel(conn net.Conn, user *url.Userinfo, target string) error {
	req := &http.Request{Method: http.MethodConnect, URL: &url.URL{Opaque: target}, Host: target, Header: http.Header{}}
	if user != nil {
		password, _ := user.Password()
		credentials := base64.StdEncoding.EncodeToString([]byte(user.Username() + ":" + password))
		req.Header.Set("Proxy-Authorization", "Basic "+credentials)
	}
	if err := req.Write(conn); err != nil {
		return err
	}
	// The buffer cannot swallow tunneled bytes, because a TLS server waits for the client to speak.
	res, err := http.ReadResponse(bufio.NewReader(io.LimitReader(conn, maxHeaderBytes)), req)
	if err == nil && res.StatusCode/100 != 2 {
		err = fmt.Errorf("refused a tunnel to %s with status %d", target, res.StatusCode)
	}
	return err
}
