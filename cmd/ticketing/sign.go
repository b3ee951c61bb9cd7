package main

import (
	"context"
	"crypto/ed25519"
	"crypto/rand"
	"crypto/x509"
	"encoding/pem"
	"errors"
	"fmt"
	"os"

	"github.com/spf13/cobra"

	"ticketing/client"
	"ticketing/cmd/ticketing/display"
	"ticketing/domain"
	"ticketing/internal/pemfile"
)

func (a *app) pluginSign() *cobra.Command {
	var file string
	c := a.pluginCommand("sign NAME DIGEST|VERSION",
		"Sign a plugin version with a private key and upload the signature",
		between(2, 2), func(ctx context.Context, api *client.Client, args []string, asJSON bool) error {
			if file == "" {
				return errors.New("--key FILE is required; create a key pair with ticketing plugin signing-key new")
			}
			key, err := readPrivate(file)
			if err != nil {
				return err
			}
			digest, err := findVersion(ctx, api, args[0], args[1])
			if err != nil {
				return err
			}
			versions, err := api.Versions(ctx, args[0])
			if err != nil {
				return err
			}
			for _, v := range versions {
				if v.Digest.String() != digest {
					continue
				}
				s := signVersion(key, v.Digest, v.Name, v.Manifest.Version)
				signed, err := api.Sign(ctx, v.Name, v.Digest, s.Key, s.Sig)
				if err != nil {
					return err
				}
				if asJSON {
					return a.json(signed)
				}
				_, err = fmt.Fprintf(a.out, "signed %s %s with key %s\n", v.Name, v.Version, s.Key)
				return err
			}
			return fmt.Errorf("version %s of %s no longer exists on the server", args[1], args[0])
		})
	c.Flags().StringVar(&file, "key", "", "file with the Ed25519 private key (PEM, PKCS #8)")
	return c
}

// signVersion signs a module under a plugin name and the author's version string.
func signVersion(key ed25519.PrivateKey, module domain.Digest, name, version string) domain.Signature {
	return domain.Signature{
		Key: domain.KeyID(key.Public().(ed25519.PublicKey)),
		Sig: ed25519.Sign(key, domain.SignedMessage(module, name, version)),
	}
}

func (a *app) pluginKeys() *cobra.Command {
	return group("signing-key", "Manage the keys that are trusted to sign plugins",
		a.keysList(), a.keysAdd(), a.keysRemove(), a.keysNew())
}

func (a *app) keysList() *cobra.Command {
	return a.pluginCommand("list", "List trusted plugin signing keys", between(0, 0),
		func(ctx context.Context, api *client.Client, _ []string, asJSON bool) error {
			keys, err := api.Signers(ctx)
			if err != nil {
				return err
			}
			if asJSON {
				return a.json(keys)
			}
			var rows [][]string
			for _, k := range keys {
				rows = append(rows, []string{k.ID, k.Name, short(k.AddedAt)})
			}
			return a.table([]string{"KEY", "NAME", "ADDED"}, rows)
		})
}

func (a *app) keysAdd() *cobra.Command {
	return a.pluginCommand("add NAME FILE", "Trust a public key to sign plugins", between(2, 2),
		func(ctx context.Context, api *client.Client, args []string, asJSON bool) error {
			public, err := readPublic(args[1])
			if err != nil {
				return err
			}
			if err := api.AddSigner(ctx, args[0], public); err != nil {
				return err
			}
			if asJSON {
				return a.json(map[string]string{"id": domain.KeyID(public), "name": args[0]})
			}
			_, err = fmt.Fprintf(a.out, "key %s (%s) is now trusted\n", domain.KeyID(public), args[0])
			return err
		})
}

func (a *app) keysRemove() *cobra.Command {
	return a.pluginCommand("remove KEY", "Stop trusting a plugin signing key", between(1, 1),
		func(ctx context.Context, api *client.Client, args []string, asJSON bool) error {
			if err := api.RemoveSigner(ctx, args[0]); err != nil {
				return err
			}
			if asJSON {
				return a.json(map[string]string{"removed": args[0]})
			}
			_, err := fmt.Fprintf(a.out, "key %s is no longer trusted\n", args[0])
			return err
		})
}

// keysNew returns the command that generates a key pair. It does not contact a server.
func (a *app) keysNew() *cobra.Command {
	c := &cobra.Command{
		Use: "new FILE",
		Short: "Generate a key pair: the private key in FILE and the public key " +
			"in FILE.pub",
		Args: between(1, 1),
	}
	c.RunE = func(_ *cobra.Command, args []string) error {
		public, private, err := ed25519.GenerateKey(rand.Reader)
		if err != nil {
			return err
		}
		secret, err := x509.MarshalPKCS8PrivateKey(private)
		if err != nil {
			return err
		}
		open, err := x509.MarshalPKIXPublicKey(public)
		if err != nil {
			return err
		}
		if err := writeNew(args[0], "PRIVATE KEY", secret, 0o600); err != nil {
			return err
		}
		if err := writeNew(args[0]+".pub", "PUBLIC KEY", open, 0o644); err != nil {
			return err
		}
		_, err = fmt.Fprintf(a.out,
			"created key %s: the private key is in %s, and the public key for the server is in %s.pub\n",
			domain.KeyID(public), args[0], args[0])
		return err
	}
	return c
}

// writeNew writes a PEM file, and fails if it already exists.
func writeNew(path, kind string, der []byte, mode os.FileMode) error {
	f, err := os.OpenFile(path, os.O_WRONLY|os.O_CREATE|os.O_EXCL, mode)
	if err != nil {
		return fmt.Errorf("%s: %w", path, display.Cause(err))
	}
	err = pem.Encode(f, &pem.Block{Type: kind, Bytes: der})
	return errors.Join(err, f.Close())
}

func readPEM(path string) ([]byte, error) {
	b, err := pemfile.Read(path)
	if err != nil {
		return nil, err
	}
	block, _ := pem.Decode(b)
	if block == nil {
		return nil, fmt.Errorf("%s: not a PEM file", path)
	}
	return block.Bytes, nil
}

func readPrivate(path string) (ed25519.PrivateKey, error) {
	der, err := readPEM(path)
	if err != nil {
		return nil, err
	}
	k, err := x509.ParsePKCS8PrivateKey(der)
	if key, ok := k.(ed25519.PrivateKey); err == nil && ok {
		return key, nil
	}
	return nil, fmt.Errorf("%s: not an Ed25519 private key", path)
}

func readPublic(path string) (ed25519.PublicKey, error) {
	der, err := readPEM(path)
	if err != nil {
		return nil, err
	}
	k, err := x509.ParsePKIXPublicKey(der)
	if key, ok := k.(ed25519.PublicKey); err == nil && ok {
		return key, nil
	}
	return nil, fmt.Errorf("%s: not an Ed25519 public key", path)
}
