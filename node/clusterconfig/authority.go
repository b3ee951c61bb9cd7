// Package clusterconfig generates the files that a new cluster needs: a certificate authority, and for each node a
// configuration file with its certificate and join token. It works offline. No node needs the directory that holds the
// authority:
//
//	ca.pem      the authority's certificate, which every configuration file also contains
//	ca.key      the authority's private key; anyone who has it can add nodes
//	NODE.yaml   a node's configuration, including its private key and the secrets among its settings
//
// The package also classifies the settings: which of them a new node inherits, and which must be equal on all nodes.
package clusterconfig

import (
	"crypto/rand"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"strings"
	"time"

	"ticketing/config"
	"ticketing/runtime/peer"
)

const (
	certFile  = "ca.pem"
	keyFile   = "ca.key"
	configExt = ".yaml"
)

// NewID returns a random cluster ID.
func NewID() string { return strings.ToLower(rand.Text()[:16]) }

// Authority is a cluster's certificate authority. It issues node certificates and signs join tokens.
type Authority struct{ a *peer.Authority }

// Found creates the authority of a new cluster in memory. [Authority.Save] stores it.
func Found(cluster string, now time.Time) (*Authority, error) {
	a, err := peer.NewAuthority(cluster, now)
	if err != nil {
		return nil, err
	}
	return &Authority{a}, nil
}

// Open reads the authority from its directory.
func Open(dir string) (*Authority, error) {
	cert, err := os.ReadFile(filepath.Join(dir, certFile))
	if errors.Is(err, fs.ErrNotExist) {
		return nil, fmt.Errorf("%s contains no cluster certificate authority; create one with cluster init", dir)
	} else if err != nil {
		return nil, err
	}
	key, err := os.ReadFile(filepath.Join(dir, keyFile))
	if err != nil {
		return nil, err
	}
	a, err := peer.LoadAuthority(cert, key)
	if err != nil {
		return nil, fmt.Errorf("%s: %w", dir, err)
	}
	return &Authority{a}, nil
}

// Cluster returns the cluster's ID.
func (a *Authority) Cluster() string { return a.a.Cluster() }

// ClusterOf returns the cluster ID in a config's CA certificate, or "" for a standalone node.
func ClusterOf(c config.Config) (string, error) {
	if !c.Clustered() {
		return "", nil
	}
	ca, err := config.ReadPEM(c.ClusterCA)
	if err != nil {
		return "", fmt.Errorf("cluster.ca: %w", err)
	}
	id, err := peer.ClusterOf(ca)
	if err != nil {
		return "", fmt.Errorf("cluster.ca: %w", err)
	}
	return id, nil
}

// Identity holds a node's mutual TLS credentials in PEM format. Key is secret.
type Identity struct{ CA, Cert, Key string }

// Certify issues a key and a certificate for a node, valid for [peer.NodeLife].
func (a *Authority) Certify(node string, now time.Time) (Identity, error) {
	cert, key, err := a.a.Issue(node, 0, now)
	if err != nil {
		return Identity{}, err
	}
	ca, _ := a.a.PEM()
	return Identity{string(ca), string(cert), string(key)}, nil
}

// Token returns a single-use join token for a node, valid for life.
func (a *Authority) Token(node string, life time.Duration, now time.Time) (string, error) {
	if life <= 0 {
		return "", fmt.Errorf("the token lifetime must be positive, got %v", life)
	}
	return a.a.Token(node, life, now)
}

// Save writes the authority and the first node's config into dir, which it creates if needed. It overwrites nothing,
// and after a failure it removes the files that it has written. undo removes them after a success.
func (a *Authority) Save(dir string, first config.Config) (undo func(), err error) {
	text, err := Render(first, "Node "+first.NodeID+" of cluster "+a.Cluster()+
		". This file contains the node's private key: keep it secret.")
	if err != nil {
		return nil, err
	}
	if err := os.MkdirAll(dir, 0o700); err != nil {
		return nil, err
	}
	cert, key := a.a.PEM()
	var made []string
	undo = func() {
		for _, path := range made {
			_ = os.Remove(path)
		}
	}
	for _, f := range []struct {
		name string
		text []byte
		mode os.FileMode
	}{{keyFile, key, 0o600}, {certFile, cert, 0o644}, {first.NodeID + configExt, text, 0o600}} {
		path := filepath.Join(dir, f.name)
		if err := WriteNew(path, f.text, f.mode); err != nil {
			undo()
			return nil, err
		}
		made = append(made, path)
	}
	return undo, nil
}

// ConfigPath returns the path of a node's config in the authority's directory.
func ConfigPath(dir, node string) string { return filepath.Join(dir, node+configExt) }

func configPaths(dir string) ([]string, error) { return filepath.Glob(ConfigPath(dir, "*")) }

// WriteNew creates, writes and syncs a file. It fails if the file exists.
func WriteNew(path string, text []byte, mode os.FileMode) error {
	f, err := os.OpenFile(path, os.O_WRONLY|os.O_CREATE|os.O_EXCL, mode)
	if errors.Is(err, fs.ErrExist) {
		return fmt.Errorf("%s already exists and was not overwritten", path)
	} else if err != nil {
		return err
	}
	if _, err = f.Write(text); err == nil {
		err = f.Sync()
	}
	if err = errors.Join(err, f.Close()); err != nil {
		_ = os.Remove(path)
	}
	return err
}

// Addresses returns the advertised addresses of all nodes except node, from the configs in the authority's directory.
// It skips files that do not parse, such as one that is still being written.
func Addresses(dir, node string) ([]string, error) {
	paths, err := configPaths(dir)
	if err != nil {
		return nil, err
	}
	var all []string
	for _, path := range paths {
		if c, err := config.Load(path, nil, nil); err == nil && c.Clustered() && c.NodeID != node {
			all = append(all, c.Advertised())
		}
	}
	return all, nil
}
