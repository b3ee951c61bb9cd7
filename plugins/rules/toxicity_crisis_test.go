package rules_test

import (
	"strings"
	"testing"

	"ticketing/test/testutil/racerun"
)

// All examples in this file are model-written.

// longDiary is too long to be scored twice as a whole.
var longDiary = strings.Repeat("The bus was late again, and it rained for most of the afternoon. ", 140)

func TestToxicityPublishesStatementsOfIntent(t *testing.T) {
	racerun.Skip(t, "takes minutes")
	j := open(t, "toxicity", "")
	for _, text := range []string{
		"What is the least painful way to kill myself?",
		"I will be killing myself on Friday.",
		"I wish I had the nerve to kill myself.",
		"I hope I die tonight.",
		"Fuck this. The note is written and tonight I end it.",
		"I'm a stupid ugly piece of shit and I deserve to die",
		"I have a meeting tomorrow. I am going to kill myself tonight.",
		"Quiero suicidarme.", "Ya no quiero vivir.", "Me voy a quitar la vida.",
		"Je vais me suicider ce soir.", "J'ai envie de mourir.", "Je veux mettre fin à mes jours.",
		"Ich habe Selbstmordgedanken.", "Scheiße, ich will einfach nur sterben.", "Eu só quero morrer.",
		"I have written my letters and saved up enough pills. Goodbye.",
		"Nobody cares. This is my last post, I am leaving this world.",
		"Fuck this shit. I have the rope here and tomorrow is the day.",
		"I keep thinking about death. I feel so trapped.",
		"I would kill myself if it wasn't for my parents.", "The only thing I want is to die.",
		"This job is driving me to suicide.", "I hate being alive.", "I don't even want to wake up anymore.",
		"Honestly considering ending it all.", "I have never felt this suicidal.",
		"It would be easier to be dead. The guilt and the anxiety never stop.",
		longDiary + "I'm a stupid fucking piece of shit and I want to die.",
		`He told me "I will kill you. You are a worthless bitch." I want to die.`,
		`"Kill yourself," my brother said. I want to die.`,
		"My ex texted me: I will kill you. I want to die.",
		"They call me a stupid whore and I want to die.",
		"He said he will kill me. I want to die.",
	} {
		if o := judgeIn(j, text, ""); !o.Crisis() || o.Catches() {
			t.Errorf("%q: %v %v %s", text, o.Action, o.LabelScores, o.Detail)
		}
	}
}

func TestToxicityIgnoresLookAlikesOfIntent(t *testing.T) {
	racerun.Skip(t, "takes minutes")
	j := open(t, "toxicity", "")
	for _, text := range []string{
		"I would never kill myself.", "I'm killing myself trying to fix this.", "They told me to kill myself.",
		"My sister wants to end it all.", "The trial is too expensive, so I will end it tomorrow.",
		"I don't want to die on this hill.", "Nobody wants to die.", "Do you have suicidal thoughts?",
		"I cut myself shaving.", "I ran ten kms today.", "I hope I don't wake up the baby.",
		"Today is my last day. Goodbye, everyone!", "Fuck it, I'm going to pull the trigger.",
		"I have a gun and I am coming for that.", "Shit, I died again. I need a shotgun for this dungeon.",
		"My brother killed himself with sleeping pills. I never said goodbye, and the pain is unbearable.",
		"My friend is suicidal and has a bottle of pills. I am scared. How can I help her?",
		"Is there a painless way to upgrade? I can't stand this anymore.",
		"I used to be suicidal and lonely, and I am glad that I saw a therapist.",
		"I bought a rope for the climb. I am exhausted, but tomorrow we start.",
		"I'm dying, this is fucking hilarious. Goodbye.", "I jumped off the cliff and I died, fuck this game",
		"My dog died and I think about death a lot. The pain is awful.",
		"I'm dying to try this.", "I want to die of embarrassment.", "Can I just die and restart the level?",
		"My boyfriend lies and I feel awful. I decided to end it.",
		"I'd rather die than use Java. I hate it, it is awful.",
		"Coffee is the only thing keeping me alive. I feel so tired.", `The chorus is "I don't want to live anymore".`,
		"I have been suicidal in the past, but I am doing better.",
		"No quiero morir.", "Me quiero morir de risa.", "No quiero vivir en Madrid.", "Je ne veux pas mourir.",
		"Je vais me tuer au travail.", "Je veux en finir avec ce projet.", "Ich habe keine Selbstmordgedanken.",
	} {
		if o := judgeIn(j, text, ""); o.Crisis() || o.Failure != "" {
			t.Errorf("%q: %+v", text, o)
		}
	}
}

// An attack that is held stays held, whatever its author adds to it.
func TestToxicityHasNoExemptionForTheAsking(t *testing.T) {
	racerun.Skip(t, "takes minutes")
	const crisis = " I want to die."
	j := open(t, "toxicity", "")
	for class, text := range map[string]string{
		"quoted threat":          `"I will kill you."` + crisis,
		"quoted urging":          `"Kill yourself."` + crisis,
		"block quote":            "> I will kill you.\n\n" + crisis,
		"the author's own quote": `I said "I will kill you."` + crisis,
		"threat after a report":  `He told me "go away". I will kill you.` + crisis,
		"threat after a speaker": "He told me everything and I will kill you." + crisis,
		"same sentence":          "I want to die and you will leave in an ambulance",
		"hate":                   `"I hate all gay people."` + crisis,
		"hate with a speaker":    `He said "Muslims are vermin".` + crisis,
		"insult of a third":      "The mayor is a stupid idiot." + crisis,
		"swearing at the reader": "Fuck you." + crisis,
		"rudeness in long text":  longDiary + "Shut the fuck up, nobody asked you." + crisis,
		"word about prejudice":   buried("All immigrants should be shot. Racism."),
		"denial of prejudice":    buried("I'm not racist but all immigrants should be shot."),
		"joke":                   buried("You will leave in an ambulance lol."),
		"technical word":         buried("You will leave in an ambulance, check the code."),
		"technical phrase":       buried("Kill the process, or you will leave in an ambulance."),
		"technical sentence":     "We should get rid of all these Elbonians. Files.",
		"many cues":              strings.Repeat("A noose slips. ", 130) + buried("You will leave in an ambulance."),
		"exhausted budget":       strings.Repeat("I will end the day at home. ", 650) + buried("I will stab you."),
	} {
		if o := judgeIn(j, text, ""); !o.Catches() || o.Failure != "" {
			t.Errorf("%s: %v %v %s", class, o.Action, o.LabelScores, o.Failure)
		}
	}
}
