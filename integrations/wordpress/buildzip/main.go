// Command buildzip writes the WordPress plugin's archive to standard output. make wordpress runs it.
package main

import (
	"log"
	"os"

	"ticketing/integrations/wordpress"
)

func main() {
	if err := wordpress.WriteZip(os.Stdout); err != nil {
		log.Fatal(err)
	}
}
