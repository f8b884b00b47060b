// Package refusal records what is not simulated, since a program may ignore the error or recover from the panic.
package refusal

// Note records the message as evidence, and returns it.
func Note(message string) string
