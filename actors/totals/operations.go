package totals

// opRead is an operation code of every service that stores totals. It must differ from those services' own codes.
const opRead = 1020
