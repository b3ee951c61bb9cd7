package setup

import (
	"cmp"
	"crypto/tls"
	"crypto/x509"
	"encoding/pem"
	"errors"
	"fmt"
	"net"
	"strings"
	"syscall"
	"time"

	"ticketing/config"
	"ticketing/internal/pemfile"
)

// httpsMode says where the certificate that visitors see comes from.
type httpsMode string

const (
	httpsACME       httpsMode = "acme"
	httpsProxy      httpsMode = "proxy"
	httpsFiles      httpsMode = "files"
	httpsSelfSigned httpsMode = "self-signed"
)

// HTTPSModeNames lists the values of --https, for messages.
const HTTPSModeNames = "acme, proxy, files or self-signed"

func (s *setup) askHTTPS() error {
	err := s.dialog.ask(question{
		source: "--https",
		given:  s.flags.HTTPS,
		intro: `How is HTTPS provided?
  1  acme         This server gets a certificate from Let's Encrypt, whose terms you accept.
                  It needs ports 80 and 443 for itself.
  2  proxy        nginx or another reverse proxy on this machine forwards to this server.
  3  files        You have a certificate and its key.
  4  self-signed  For a trial. Browsers show a warning.`,
		prompt:   "HTTPS (1-4)",
		required: true,
		accept:   s.setHTTPS,
	})
	if err != nil {
		return err
	}

	hasFiles := s.flags.TLSCert != "" || s.flags.TLSKey != ""
	if hasFiles && (s.https == httpsACME || s.https == httpsSelfSigned) {
		return errors.New("--tls.cert and --tls.key require --https files or --https proxy")
	}
	if hasFiles || s.https == httpsFiles {
		if err := s.askCertificate(); err != nil {
			return err
		}
	}

	s.warnOfPort(s.cfg.HTTP)
	if s.cfg.Redirect != "" {
		s.warnOfPort(s.cfg.Redirect)
	}
	return nil
}

func (s *setup) setHTTPS(answer string) error {
	switch strings.ToLower(answer) {
	case "1", "acme", "letsencrypt":
		s.https = httpsACME
	case "2", "proxy", "nginx":
		s.https = httpsProxy
	case "3", "files":
		s.https = httpsFiles
	case "4", "self-signed":
		s.https = httpsSelfSigned
	default:
		return errors.New("expected " + HTTPSModeNames)
	}

	if s.https == httpsProxy {
		return s.useProxy()
	}
	return s.change(func(c *config.Config) {
		c.HTTP = cmp.Or(s.flags.Listen, ":"+s.publicPort())
		if s.https == httpsACME || c.HTTP == ":443" {
			c.Redirect = ":80"
		}
		if s.https == httpsACME {
			c.ACMEHosts = []string{s.site.Hostname()}
		}
	})
}

func (s *setup) publicPort() string { return cmp.Or(s.site.Port(), "443") }

// askCertificate asks for the files of the certificate that visitors see. Behind a proxy, they are for nginx.
func (s *setup) askCertificate() error {
	var cert, key string
	var chain []byte
	err := s.dialog.ask(question{
		source:   "--tls.cert",
		given:    s.flags.TLSCert,
		prompt:   "Certificate file, with its chain (PEM)",
		required: true,
		accept: func(answer string) (err error) {
			if cert, chain, err = s.readCertificateFile(answer); err != nil {
				return err
			}
			return checkCertificate(chain, s.site.Hostname(), time.Now())
		},
	})
	if err != nil {
		return err
	}

	err = s.dialog.ask(question{
		source:   "--tls.key",
		given:    s.flags.TLSKey,
		prompt:   "Private key file (PEM)",
		required: true,
		accept: func(answer string) (err error) {
			var private []byte
			if key, private, err = s.readCertificateFile(answer); err != nil {
				return err
			}
			if _, err := tls.X509KeyPair(chain, private); err != nil {
				return fmt.Errorf("%s is not the unencrypted key of this certificate: %w", key, err)
			}
			return nil
		},
	})
	if err != nil {
		return err
	}

	if s.https == httpsProxy {
		s.nginxCert = cert
		s.nginxKey = key
		return nil
	}
	return s.change(func(c *config.Config) {
		c.TLSCert = cert
		c.TLSKey = key
	})
}

// readCertificateFile returns the absolute path and the content of a PEM file.
func (s *setup) readCertificateFile(answer string) (path string, content []byte, err error) {
	if path, err = absolutePath(answer); err != nil {
		return "", nil, err
	}
	if content, err = pemfile.Read(path); err != nil {
		return "", nil, err
	}
	if s.https == httpsProxy { // nginx reads its files as root
		return path, content, nil
	}
	return path, content, s.target.checkReadable(path)
}

// checkCertificate returns an error unless the first certificate in a PEM file is valid for host.
func checkCertificate(chain []byte, host string, now time.Time) error {
	block, rest := pem.Decode(chain)
	for block != nil && block.Type != "CERTIFICATE" {
		block, rest = pem.Decode(rest)
	}
	if block == nil {
		return errors.New("the file contains no certificate in PEM format")
	}

	leaf, err := x509.ParseCertificate(block.Bytes)
	if err != nil {
		return err
	}
	if now.After(leaf.NotAfter) {
		return fmt.Errorf("the certificate expired on %s", leaf.NotAfter.Format(time.DateOnly))
	}
	return leaf.VerifyHostname(host)
}

// warnOfPort warns if the server could not listen on an address now. That is not an error, because the owner may be
// about to stop the other program.
func (s *setup) warnOfPort(address string) {
	ln, err := net.Listen("tcp", address)
	switch {
	case err == nil:
		_ = ln.Close()
	case errors.Is(err, syscall.EADDRINUSE) && s.https == httpsProxy:
		s.dialog.warn("another program listens on %s; stop it, or choose another address with --http", address)
	case errors.Is(err, syscall.EADDRINUSE):
		s.dialog.warn("another program listens on %s; stop it before you start, or use it as a reverse proxy", address)
	case errors.Is(err, syscall.EACCES):
		s.dialog.warn("this user may not listen on %s; the server needs the capability CAP_NET_BIND_SERVICE", address)
	default:
		s.dialog.warn("%v", err)
	}
}
