# The texts of the sample community. A language model wrote them, and every person and place is fictional.
# The script's first change depends on the comments that contain "deposit", "voucher" or "wire transfer".
- title: Welcome! Start here
  category: announcements
  author: Maya Okafor
  pinned: true
  body: |-
    This forum is fiction: Larkford, its cyclists and their posts were made up to show how ticketing works.

    Every post and comment goes through the rules. Those that the rules hold wait in the [review queue](/queue).

    To try a rule, write a comment below. An operator can [change the payment script or roll it back](/plugins/risky-payments).
  comments:
    - author: Jonas Weber
      text: Every listing in Buy and sell needs a price. If you forget it, a rule reminds you before you send.
      likes: 1
- title: New chain skips, the old one never did
  category: workshop
  author: Owen Pryce
  body: >-
    I replaced my chain for the first time and was very proud for about 200 meters. Now it jumps with a bang whenever
    I push hard, mostly on the two smallest cogs. It's an 8-speed chain on an 8-speed bike. What did I do wrong?
  likes: 2
  comments:
    - author: Tomas Silva
      text: >-
        Probably nothing. The old chain and the cassette wore down together, and the new chain doesn't sit in the worn
        teeth. How far did you ride the old one?
      likes: 4
    - author: Owen Pryce
      text: It came with the bike, and the bike came from my uncle. So somewhere between four years and forever.
      replyTo: 1
    - author: Tomas Silva
      text: Then it's the cassette. Don't stand on the pedals until you've changed it.
      replyTo: 2
    - author: spokewren
      text: >-
        Rule out a stiff link first, since that's free. Pedal backward slowly and watch the derailleur pulleys. A
        stiff link makes the cage twitch once per lap of the chain.
    - author: Owen Pryce
      text: No twitch. I watched for so long that my roommate asked if I was okay.
      replyTo: 4
    - author: Walt Jessup
      text: >-
        Put the old chain back on and run the lot until it dies. I got two more years out of a drivetrain that way.
    - author: Priya Nair
      text: And then you needed chainrings too, Walt. I was there.
      replyTo: 6
      likes: 3
    - author: Nico Ferraro
      text: >-
        Get a chain checker for next time. On 8-speed, swap at 0.75% wear and a cassette should outlast two or three
        chains.
    - author: Maya Okafor
      text: The workshop has the lockring tool and a chain whip, so there's no need to buy either.
    - author: Owen Pryce
      text: New cassette is on and that fixed it. Rode up Quarry Hill without a single bang. Thanks, @tomas_silva!
      likes: 5
    - author: Esther Lund
      text: If you still have the old cassette, may I have it? The library's craft group is making clocks.
      replyTo: 10

- title: A quiet way from the station to the hospital?
  category: routes
  author: Sam Whitlock
  body: >-
    I start a new job at the hospital next week and haven't ridden in traffic since school. My map app sends me around
    the big roundabout on Foundry Road. I went and looked at it on foot, and no thank you. Is there a calmer way, even
    if it's longer?
  likes: 3
  comments:
    - author: Farid Mansour
      text: |-
        I ride this five nights a week:

        1. Leave the station by the back exit.
        2. Follow the towpath to the lock.
        3. Cut through the community gardens.
        4. Take Orchard Lane to the staff entrance.

        About 18 minutes, with one traffic light.
      likes: 5
    - author: Sam Whitlock
      text: There's a back exit? This is already the most useful website I've ever joined.
      replyTo: 1
    - author: Esther Lund
      text: The garden gate is locked at dusk now. Go around by the library, it only adds two minutes.
      replyTo: 1
    - author: Farid Mansour
      text: Good catch. That explains the gate I've been glaring at since Monday.
      replyTo: 3
    - author: Dmitri Sokol
      text: The roundabout is fine if you take the middle of the lane and signal clearly. It saves six minutes.
    - author: slowlanebea
      text: I can think of few things I'd rather spend six minutes on than not being on that roundabout.
      replyTo: 5
      likes: 4
    - author: Aiko Mori
      text: Try it once on a Sunday morning. Wrong turns are much nicer when nobody is waiting for you.
    - author: gravelgus
      text: mind the geese at the lock. the big one does not negotiate
    - author: Lena Hoang
      text: My kids call him the Mayor.
      replyTo: 8
    - author: Sam Whitlock
      text: First week done! Towpath every day, never late, hissed at twice.
      likes: 3
    - author: Farid Mansour
      text: The covered racks are behind the laundry building, by the way. Your staff badge opens the gate.
      replyTo: 10
    - author: Sam Whitlock
      text: I have been locking it to a sign in the rain all week.
      replyTo: 11
      likes: 3

- title: Kids' bike, 20-inch wheels, $40
  category: market
  author: Kwame Darko
  body: >-
    Green, six gears, kickstand, new brake pads. My daughter rode it from six to nine and now her knees reach the
    handlebar. Scratches on the left side from a disagreement with a hedge. $40, pickup near the primary school.
  likes: 1
  comments:
    - author: Lena Hoang
      text: How low does the saddle go? Mine is 119 cm tall and very sure of himself.
    - author: Kwame Darko
      text: >-
        56 cm from the ground. He should be fine, but bring him over for a lap of the yard.
      replyTo: 1
    - author: Carmen Ibarra
      text: Second in line if it doesn't fit.
    - author: gravelgus
      text: how is the hedge doing
      likes: 2
    - author: Kwame Darko
      text: Full recovery.
      replyTo: 4
      likes: 3
    - author: Kwame Darko
      text: Sold to Lena. Sorry, @carmen_ibarra! The 24-inch will be along in about three years.

- title: The workshop now opens on Thursday evenings too
  category: announcements
  author: Maya Okafor
  body: |-
    Three more volunteers have signed up, so we can open twice a week:

    - **Thursday**, 6 to 9 pm
    - **Saturday**, 10 am to 2 pm

    Same place, the old boathouse. Stands and tools are free, and parts are sold at cost.
    We show you how, and you do the work.
  likes: 7
  comments:
    - author: Farid Mansour
      text: Finally a time when I'm awake. Thank you all.
    - author: Sam Whitlock
      text: Do I need to book? And is it all right if I don't know what any of the parts are called?
    - author: Maya Okafor
      text: No booking. Pointing and making the noise is a perfectly good way to describe a problem.
      replyTo: 2
      likes: 4
    - author: Tomas Silva
      text: >-
        Small request: if your bike is caked in mud, use the hose outside first.
    - author: gravelgus
      text: i feel this is addressed to me
      replyTo: 4
      likes: 3
    - author: Tomas Silva
      text: It is.
      replyTo: 5
    - author: Ruth Abernathy
      text: I can't fix anything, but I can run the kettle and the sign-in sheet. Put me down for alternate Thursdays.
    - author: Maya Okafor
      text: Done, Ruth. That frees up a whole mechanic.
      replyTo: 7
    - author: Aiko Mori
      text: Do you take donated bikes? There are two in our shed that nobody has claimed since we moved in.
    - author: Maya Okafor
      text: Gladly, as long as the frames are sound. Saturdays are best for dropping them off.
      replyTo: 9

- title: Third rear flat in eight days
  category: workshop
  author: twoflats
  body: >-
    I picked this username as a joke and I have now outgrown it. Always the rear, always a slow leak, always a new
    tube. I've looked at the tire and can't see anything. 35 mm tires, pumped until they feel about right. Ideas?
  likes: 4
  comments:
    - author: Tomas Silva
      text: |-
        Keep the old tubes and find the holes. The position tells you the cause:

        | Hole | Likely cause |
        | --- | --- |
        | Tread side | Glass or wire in the tire |
        | Rim side | Rim tape has moved |
        | Two small slits | Pinch flat, pressure too low |
        | Base of the valve | Crooked valve or a sharp valve hole |
      likes: 5
    - author: twoflats
      text: Dug two out of the trash. Both have one pinhole on the tread side, about a hand's width from the valve.
      replyTo: 1
    - author: Tomas Silva
      text: Same spot twice means it's still in the tire. Turn it inside out and flex the rubber there.
      replyTo: 2
    - author: Aiko Mori
      text: Wipe a cotton ball around the inside. It snags on things you can't see, and you keep your fingertips.
    - author: Hattie Bloom
      text: Oh, that's clever! I've always used my thumb and regretted it.
      replyTo: 4
    - author: Priya Nair
      text: |-
        > pumped until they feel about right

        Not your problem this time, but use a gauge. My "about right" turned out to be 28 psi.
    - author: Nico Ferraro
      text: Go tubeless and forget about all this.
    - author: Walt Jessup
      text: I watched you go tubeless in the boathouse last spring. It's still on the ceiling.
      replyTo: 7
      likes: 3
    - author: Nico Ferraro
      text: And I haven't had a flat since.
      replyTo: 8
    - author: spokewren
      text: >-
        When you refit the tire, line its label up with the valve. Next time the hole in the tube points you to the
        spot.
    - author: Esther Lund
      text: Please don't throw those tubes away. A pinhole takes one patch and five minutes.
    - author: twoflats
      text: >-
        Found it with the cotton ball: a bit of wire, 3 mm long, thin as a hair. I've taped it to the fridge.
      likes: 5
    - author: gravelgus
      text: congratulations threeflats
      replyTo: 12

- title: "Mill Street bike lane: the council wants comments"
  category: routes
  author: Carmen Ibarra
  body: |-
    The plans are out: https://council.larkford.example/mill-street

    - A two-way lane with a curb, on the river side
    - 24 parking spaces removed
    - A raised crossing at the school

    We have three weeks to respond. Last time they got eleven replies, and nine were about parking.
  likes: 8
  comments:
    - author: Lena Hoang
      text: Sent mine. With a curb there I'd let my seven-year-old ride to school. With paint I wouldn't.
      likes: 4
    - author: Dmitri Sokol
      text: >-
        I'm against this version. Drivers coming out of a side street look one way, and on a two-way lane half of us
        arrive from the other. I would take two narrower one-way lanes over this any day.
    - author: Carmen Ibarra
      text: >-
        That's a real problem with two-way lanes, but the river side has only one junction. The shop side has five.
      replyTo: 2
      likes: 3
    - author: Dmitri Sokol
      text: One junction, and it's the lumberyard entrance. With trucks.
      replyTo: 3
    - author: Priya Nair
      text: >-
        I counted there from 7:30 to 8:30 this morning: 4 trucks, 86 bikes. I think you're both right. Keep the
        layout, but ask for a raised crossing and clear sight lines at the yard.
      replyTo: 4
      likes: 4
    - author: Ruth Abernathy
      text: >-
        My sister has a disabled permit and parks there for the pharmacy. I should like to know where she is meant to
        go before I cheer.
    - author: Carmen Ibarra
      text: Both accessible spaces stay, and move to the pharmacy side. It's on sheet 4, in very small print.
      replyTo: 6
    - author: Ruth Abernathy
      text: Then I shall cheer, moderately.
      replyTo: 7
    - author: Walt Jessup
      text: They showed us drawings for Mill Street when I still had hair.
    - author: Kwame Darko
      text: How wide is it? Two cargo bikes have to be able to pass each other at school time.
    - author: Priya Nair
      text: >-
        3 meters, narrowing to 2.4 by the old mill.
      replyTo: 10
    - author: Hattie Bloom
      text: >-
        The woman at the bakery is worried about losing customers. I told her I'm there four times a week by bike and
        she had no idea. Maybe we should all keep our helmets on when we shop!
    - author: slowlanebea
      text: I am prepared to eat more pastry for the cause.
      replyTo: 12
      likes: 3
    - author: Ingrid Holm
      text: >-
        Ask who clears the snow. If the small plow doesn't fit between the curbs, it's a lane for eight months a year.
    - author: Esther Lund
      text: There are paper forms at the library desk for neighbors who don't do websites.
    - author: Farid Mansour
      text: Does it help if we all send the same letter?
    - author: Carmen Ibarra
      text: Not much, they count those as one. Two sentences about your own trip are worth more.
      replyTo: 16
    - author: Dmitri Sokol
      text: Submitted as "support with changes". Nobody make a fuss about it.
      likes: 3
    - author: Maya Okafor
      text: No fuss. I'm only going to print this and put it up in the boathouse.
      replyTo: 18
      likes: 3
    - author: Carmen Ibarra
      text: >-
        The planner tells me they've had 112 responses so far, and the lumberyard entrance is being redrawn. Keep them
        coming.
      likes: 5

- title: "Free: the contents of one shed shelf"
  category: market
  author: Walt Jessup
  body: |-
    I've been told the shelf is needed for paint. All free:

    - Two rear racks, one straight
    - A pair of 26-inch fenders
    - A bottle dynamo, working
    - A brass bell
    - A coffee can of bolts
  likes: 5
  comments:
    - author: Owen Pryce
      text: Could I have the straight rack? My backpack is ruining my shirts.
    - author: Walt Jessup
      text: Yours. I'll bring it Saturday with four bolts that fit.
      replyTo: 1
    - author: slowlanebea
      text: The bell, please, if it goes ding and not clack.
    - author: Walt Jessup
      text: It goes ding for about nine seconds.
      replyTo: 3
      likes: 3
    - author: Tomas Silva
      text: The workshop will take whatever is left, especially the can.
    - author: Walt Jessup
      text: All gone. I now have an empty shelf and have seen a nice tandem.

- title: My disc brakes honk like a goose
  category: workshop
  author: Hattie Bloom
  body: >-
    The front brake started howling last week and doesn't stop the bike as well as it did. I gave everything a good
    clean and a spray of lubricant the weekend before, so it can't be dirt! Hydraulic discs, about a year old.
  likes: 2
  comments:
    - author: Tomas Silva
      text: |-
        > a spray of lubricant

        There it is. The mist drifts onto the rotor and soaks into the pads.
        Clean the rotor with isopropyl alcohol and fit new pads. Don't ride it until you have.
      likes: 3
    - author: Hattie Bloom
      text: Oh no. I sprayed the rotor on purpose. It looked dry.
      replyTo: 1
    - author: Tomas Silva
      text: You're the third this year, if that helps. Dry is how it likes to be.
      replyTo: 2
      likes: 4
    - author: gravelgus
      text: you can sometimes save pads by sanding them
    - author: spokewren
      text: >-
        Glazed ones, yes. Oil goes all the way in and comes back out when they get hot. I wouldn't gamble on a front
        brake.
      replyTo: 4
    - author: Nico Ferraro
      text: >-
        Bed the new pads in: 15 to 20 firm slowdowns from a decent speed to walking pace, without coming to a full
        stop. And don't squeeze the lever while the wheel is out.
    - author: Sam Whitlock
      text: Mine squeal for the first few stops in the rain and then go quiet. Same thing?
    - author: Nico Ferraro
      text: No, that's just water. If they're quiet and strong when dry, leave them alone.
      replyTo: 7
    - author: Farid Mansour
      text: I'll miss it. I could hear you arriving from the third floor.
    - author: Hattie Bloom
      text: >-
        New pads, clean rotor, twenty laps of the parking lot. Silent, and it stops! The spray can has been moved to a
        high shelf.
      likes: 4

- title: Slow Sunday ride to the cider mill
  category: routes
  author: slowlanebea
  body: >-
    22 km there and back, nearly flat, at a speed where you can finish a sentence. We leave the boathouse at 10 this
    Sunday. Nobody gets left behind, because I'm at the back and it can't be done. Route:
    https://maps.example/larkford/cider-loop
  likes: 6
  comments:
    - author: Sam Whitlock
      text: I've never ridden more than 8 km in one go. Is this too much?
    - author: slowlanebea
      text: It's 11 km, a long sit-down with cake, and then a completely separate 11 km.
      replyTo: 1
      likes: 3
    - author: Kwame Darko
      text: Any gates? I'd have the trailer.
    - author: gravelgus
      text: one after the ford. wide enough if you fold the flag down
      replyTo: 3
    - author: Nico Ferraro
      text: What average speed are we talking about?
    - author: Ruth Abernathy
      text: We don't measure it, dear.
      replyTo: 5
      likes: 5
    - author: Aiko Mori
      text: Are e-bikes welcome?
    - author: slowlanebea
      text: Of course. You may be asked to carry the cider.
      replyTo: 7
    - author: Esther Lund
      text: Wet leaves all over the lane behind the church this morning. Take that bend upright and brake before it.
    - author: slowlanebea
      text: Fourteen riders, one dog, no falls. Thank you all! Somebody left a blue glove in my basket.
      likes: 4
    - author: twoflats
      text: Mine. Also, please let the record show that I finished on the same air I started with.
      replyTo: 10
    - author: Nico Ferraro
      text: I admit that was very pleasant. I've passed that mill a hundred times and never knew it had a cafe.
      likes: 3
    - author: slowlanebea
      text: Same again next month, then. You can carry the flask.
      replyTo: 12

- title: Seatpost will not move at all
  category: workshop
  author: Esther Lund
  body: >-
    I inherited a lovely steel bike from a taller aunt. The aluminum seatpost has to come down 3 cm. I've taken the
    bolt right out, and I've twisted the saddle until I saw stars. Is there hope?
  likes: 3
  comments:
    - author: spokewren
      text: >-
        Usually. The aluminum has corroded against the steel, and the oxide takes up more room than the metal did.
        Start with penetrating oil every day for a week. If you can, turn the bike over and feed it in through a
        bottle cage hole too.
    - author: Esther Lund
      text: A week of small daily attentions with no visible result. I work in a library, I can do that.
      replyTo: 1
    - author: Walt Jessup
      text: Clamp the post in a bench vise, bike upside down, and turn the frame. The whole bicycle is your lever.
      likes: 3
    - author: Tomas Silva
      text: This works, but go gently and expect to need a new post. We have a big vise at the boathouse.
      replyTo: 3
    - author: Owen Pryce
      text: Would heating it help? I have a hair dryer.
    - author: Priya Nair
      text: >-
        Aluminum expands about twice as much as steel, so heating both makes it tighter. Hot and cold cycles can crack
        the corrosion, though.
      replyTo: 5
    - author: gravelgus
      text: have you considered growing 3 cm
    - author: Esther Lund
      text: For some decades, yes.
      replyTo: 7
      likes: 4
    - author: Dmitri Sokol
      text: >-
        If the vise fails, the post can be slit from inside with a hacksaw blade. It took me five hours and I don't
        like to talk about it.
    - author: Esther Lund
      text: >-
        It's out! Six days of oil, the vise, and Tomas and me on either end of the frame. It made a noise like a ship.
      likes: 5
    - author: Tomas Silva
      text: >-
        New post is 26.8 mm and well greased. Everyone else: pull yours out once a year.
      replyTo: 10
    - author: Ingrid Holm
      text: Just went to the basement to do mine. It moved, but it had to think about it.
      replyTo: 11
    - author: Hattie Bloom
      text: What color is the bike? I want to wave when I see it.
    - author: Esther Lund
      text: Plum, with a basket. I may not wave back until I've got used to the gears.
      replyTo: 13

- title: "Wanted: left crank arm, 170 mm, square taper"
  category: market
  author: Farid Mansour
  body: >-
    Mine came loose, I kept riding on it, and the square hole is now more of a suggestion. Wanted for the spare bike,
    so there's no hurry. Any color. I can pay $10 or bring a tray of baklava.

- title: A plea about very bright lights on the towpath
  category: routes
  author: Ruth Abernathy
  body: >-
    Now that it's dark by the time we ride home, I meet several small suns every evening. One of them flashes. I am
    glad you can see, but for some seconds afterward I cannot, and there is a river just there. Could we point them
    down a little?
  likes: 7
  comments:
    - author: Priya Nair
      text: |-
        Quick test: stand the bike 5 meters from a wall. The top of the bright patch should be **below the lamp**.
        If it's higher, the beam is in somebody's eyes.
      likes: 5
    - author: Owen Pryce
      text: Just tried it. Mine was lighting up the gutter of the garage. Sorry, Ruth, I think I'm one of the suns.
      replyTo: 1
    - author: Ruth Abernathy
      text: You are forgiven. Were you the one who said "evening" so nicely?
      replyTo: 2
      likes: 3
    - author: Dmitri Sokol
      text: I'll defend flashing. On Foundry Road it's the only thing that gets me noticed.
    - author: Ingrid Holm
      text: >-
        In daylight, fine. In the dark it's hard to judge the distance of a flashing light. Use steady on the path.
      replyTo: 4
    - author: Dmitri Sokol
      text: That is four button presses away. But all right.
      replyTo: 5
    - author: spokewren
      text: >-
        Lamps with a shaped beam solve this. They have a sharp cutoff like a car's low beam, so the light lands on the
        ground. With a hub dynamo you never charge anything either.
    - author: Nico Ferraro
      text: A dynamo costs you watts, though.
      replyTo: 7
    - author: spokewren
      text: About six. I'm told I can spare them.
      replyTo: 8
      likes: 4
    - author: Farid Mansour
      text: >-
        I worry more about people with no lights at all. Last night I only spotted one because his dog had a glowing
        collar.
    - author: Maya Okafor
      text: We have a box of basic light sets at the workshop, free to anyone who needs one. Send him over.
      replyTo: 10
    - author: Aiko Mori
      text: Helmet lamps too, please. When you look at me to say hello, so does the lamp.
    - author: Ruth Abernathy
      text: Noticeably better this week. I saw a heron, and indeed the path.
      likes: 4
    - author: Lena Hoang
      text: >-
        While we're at it, look at your rear light from behind. Mine was shining faithfully into the back of a child
        seat for a week.
    - author: Kwame Darko
      text: Same here, with a long coat. I've moved it to the end of the rack.
      replyTo: 14

- title: "Repair cafe at the library: all places are taken"
  category: announcements
  author: Maya Okafor
  body: |-
    Our repair cafe is on Saturday of next week in the library courtyard, from 10 am to 2 pm.
    You get half an hour with a volunteer to prepare your bike for winter.

    **Update:** all 24 places are taken, so I've locked this topic. The boathouse is closed that day.
  likes: 6
  locked: true
  comments:
    - author: Sam Whitlock
      text: One place for me, please. My brake levers touch the handlebar, which I gather is not ideal.
    - author: Tomas Silva
      text: >-
        You're on the list, but please leave the bike at home until then, or come this Thursday and we'll fix that
        first.
      replyTo: 1
      likes: 3
    - author: Kwame Darko
      text: Can I bring three bikes if two of them are very small?
    - author: Maya Okafor
      text: Two small ones count as one. I've given you 11:00 and 11:30.
      replyTo: 3
    - author: Esther Lund
      text: If it rains we can use the loading bay. I have permission, provided nothing oily goes near Local History.
    - author: Maya Okafor
      text: >-
        The paper list at the library filled the rest in two days. If you missed out, come by on any Thursday evening.

- title: One click per pedal stroke and I am losing my mind
  category: workshop
  author: Nico Ferraro
  body: >-
    It clicks when the right pedal goes down, only under load, and never on the repair stand. So far I have replaced
    the bottom bracket and greased the chainring bolts. It is exactly as loud as before.
  likes: 3
  comments:
    - author: Tomas Silva
      text: |-
        It's almost never the bottom bracket. Change one thing at a time:

        - Pedal standing up. If it stops, it's the saddle or the post.
        - Borrow other pedals, and grease the threads.
        - Clean and tighten the rear axle and the derailleur hanger.
      likes: 3
    - author: Nico Ferraro
      text: Still there standing up. Still there with other pedals. Axle is spotless.
      replyTo: 1
    - author: Owen Pryce
      text: >-
        Related: I can't get my left pedal off at all. Am I just weak?
    - author: spokewren
      text: The left one has a reverse thread. It loosens clockwise, seen from the pedal side.
      replyTo: 3
      likes: 2
    - author: Owen Pryce
      text: So I spent Sunday making it extremely secure.
      replyTo: 4
      likes: 3
    - author: Walt Jessup
      text: I once chased a click for a whole summer. It was my knee.
    - author: Dmitri Sokol
      text: >-
        Look over the frame and the crank for cracks before you ride further. Unlikely, but that's the one you don't
        want to miss.
    - author: Nico Ferraro
      text: Went over it with a flashlight. Nothing, thankfully.
      replyTo: 7
    - author: Aiko Mori
      text: >-
        Is the end of the front derailleur cable sticking out? Mine used to touch my shoe, but only when I pushed hard
        and my heel turned in.
      likes: 4
    - author: Nico Ferraro
      text: >-
        @aiko_mori I bent it inward one centimeter and the bike is silent. I need to go and lie down.
      replyTo: 9
      likes: 5
    - author: gravelgus
      text: lovely new bottom bracket though
      replyTo: 10
    - author: Priya Nair
      text: Adding this to my list. Of eleven mystery clicks on this forum, the bottom bracket has caused one.

- title: "Broken spoke: can I keep riding?"
  category: workshop
  author: Kwame Darko
  body: >-
    Something went ping on the school run, and now the rear wheel wobbles and rubs the brake. One spoke has snapped at
    the hub, on the cassette side. 36 spokes, rim brakes, usually a child on the back.
  likes: 1
  comments:
    - author: spokewren
      text: >-
        Gently home, yes. With a passenger, no. Tape the loose spoke to its neighbor so it can't get into the
        derailleur. Bring the wheel on Thursday; the cassette has to come off to thread a new one.
      likes: 3
    - author: Kwame Darko
      text: Taped. We're walking this week, and I'm hearing a lot about it from the passenger.
      replyTo: 1
    - author: Dmitri Sokol
      text: If one went, the rest will follow. I'd buy a new wheel.
    - author: spokewren
      text: >-
        After the third, I'd agree. One is just one. They mostly break from being too loose, and that can be fixed.
      replyTo: 3
      likes: 2
    - author: Hattie Bloom
      text: Is it true you can tune a wheel by ear?
    - author: spokewren
      text: >-
        You can compare spokes on the same side. Pluck them, and the dull one is slack. I still finish with a gauge.
      replyTo: 5
    - author: Kwame Darko
      text: One new spoke, the whole wheel tensioned, $1.50. Watching @spokewren work was better than television.
      likes: 4
    - author: spokewren
      text: Bring it back in a month and I'll go over it again, now that the passenger has had a chance to test it.
      replyTo: 7

- title: Towpath is flooded under the railway bridge
  category: routes
  author: Farid Mansour
  body: >-
    As of 6:30 this morning the river is over the path for about 50 meters, and rising. You can't see where the path
    ends and the river begins. Leave at the lock and use Tanner's Lane.
  likes: 4
  comments:
    - author: Lena Hoang
      text: Thank you, read this with one shoe on. Going around.
    - author: gravelgus
      text: how deep are we talking
    - author: Maya Okafor
      text: Deep enough, Gus, and it's moving. Go around.
      replyTo: 2
      likes: 5
    - author: Priya Nair
      text: >-
        The path goes under when the gauge at the lock reads 1.8 m. It's at 2.1 now:
        https://river.example/gauges/larkford
      likes: 2
    - author: Sam Whitlock
      text: Is Tanner's Lane the one with the cobbles?
    - author: Ruth Abernathy
      text: It is. Do not carry eggs.
      replyTo: 5
    - author: Carmen Ibarra
      text: >-
        Reported to the council, and they've put up a barrier and a detour sign. The sign even points the right way.
    - author: Farid Mansour
      text: Open again since last night. There's a layer of silt as slick as soap, so take it at walking pace.
      likes: 3
    - author: twoflats
      text: The water left a lot of thorny twigs by the lock, too. You can guess how I know.
      replyTo: 8
    - author: Hattie Bloom
      text: >-
        Update for anyone who was worried: the geese are fine and have taken over the bench.
      likes: 3

- title: E-bike range has dropped since it got cold
  category: workshop
  author: Aiko Mori
  body: >-
    I used to get about 70 km from a charge, and now I get 50. The battery is two years old, and the bike lives in an
    unheated shed. Is the battery failing, or is it only the weather?
  likes: 2
  comments:
    - author: Ingrid Holm
      text: >-
        Most likely the weather. Mine loses a quarter every winter and gets it back in spring. Keep the battery
        indoors and put it on the bike just before you leave.
      likes: 4
    - author: Tomas Silva
      text: |-
        Also, **never charge it below freezing**. That does permanent damage.
        Let it warm up indoors for an hour or two first, and charge it while you're home and awake.
      likes: 3
    - author: Aiko Mori
      text: I've been charging in the shed, but we haven't had a frost yet. Good timing, then.
      replyTo: 2
    - author: Priya Nair
      text: |-
        From my log, same commute and same assist level:

        ```
        outside   range
        20 C      68 km
        10 C      61 km
         2 C      52 km
        ```
    - author: Hattie Bloom
      text: Of course you have a log. I love that you have a log.
      replyTo: 4
    - author: Walt Jessup
      text: My range also drops in the cold, and I run on porridge.
    - author: Lena Hoang
      text: Check the tires too. Pressure falls with the temperature, and with a motor you don't feel the extra drag.
    - author: Aiko Mori
      text: They were at 30 psi instead of 55. With that and a warm battery I'm back to 61 km. Thank you, everyone.
      replyTo: 7
      likes: 2
    - author: Dmitri Sokol
      text: >-
        If it's still down by a third when the weather warms up, ask the dealer for a capacity test. Two years is
        early for that.
    - author: Aiko Mori
      text: I'll put a reminder in the calendar. I still have the receipt.
      replyTo: 9

- title: Folding bike, 16-inch wheels, $220
  category: market
  author: Priya Nair
  body: >-
    Three-speed hub, fenders and a carrying bag. It has done 3,140 km, mostly between home and the station. New chain
    and tires this year, and no play in the hinges. I'm selling because my office moved and I no longer take the
    train. $220, test rides at the boathouse.
  likes: 3
  comments:
    - author: Sam Whitlock
      text: Is it allowed on the train at rush hour?
    - author: Priya Nair
      text: Yes, folded it counts as luggage. It weighs 12.4 kg, so try it on the station stairs before you decide.
      replyTo: 1
    - author: Colin Marsh
      text: >-
        Hello, I would like this for my niece. I'm away for work, so my courier will collect it. He only needs a $50
        voucher from you for the insurance, which I will add to the price.
    - author: Ruth Abernathy
      text: How curious that the seller should have to pay. I would leave this one alone, Priya.
      replyTo: 3
      likes: 4
    - author: Dmitri Sokol
      text: Would it fit someone who is 193 cm?
    - author: Priya Nair
      text: With a longer seatpost, technically.
      replyTo: 5
    - author: gravelgus
      text: i would pay $5 toward it just to see this
      replyTo: 5
      likes: 3
    - author: Sam Whitlock
      text: Tried it today and folded it on only the fourth attempt. Can you hold it until payday on Friday?
    - author: Priya Nair
      text: It's yours on Friday. It comes with the maintenance spreadsheet, whether you want it or not.
      replyTo: 8

- title: Are the bike lockers at the station worth it?
  category: routes
  author: Hattie Bloom
  body: >-
    Someone took my saddle from the open racks on Tuesday. Just the saddle! I rode home standing up. I've seen the
    gray lockers behind platform 2, but never anyone using them. How do you get one?
  likes: 2
  comments:
    - author: Carmen Ibarra
      text: >-
        Apply at the ticket window or at https://station.larkford.example/lockers and join the list. It's $8 a month,
        and I waited about three weeks for mine.
      likes: 3
    - author: Hattie Bloom
      text: That's less than a saddle a month. Applying now.
      replyTo: 1
    - author: Esther Lund
      text: Bring cash when you sign up. There is a $25 key deposit, and you get it back when you give up the locker.
      evaluate: true
    - author: Dmitri Sokol
      text: I had one and gave it back. They're on the far side of the tracks, and I kept missing the 7:42.
    - author: Carmen Ibarra
      text: They opened the side gate in the summer. It's a minute to the platform now.
      replyTo: 4
      likes: 1
    - author: Tomas Silva
      text: >-
        Meanwhile, swap the quick release on the seat clamp for a bolt. And put a U-lock through the frame and the
        rear wheel, around the stand itself.
    - author: Walt Jessup
      text: My method is a bicycle nobody wants. Thirty-one years without a loss.
      likes: 4
    - author: slowlanebea
      text: Didn't someone once leave a second bike leaning on it, thinking it was the scrap pile?
      replyTo: 7
      likes: 2
    - author: Lena Hoang
      text: Measure first if you have a child seat or wide bars. The door is 75 cm.
    - author: Maya Okafor
      text: Please report the theft even though it's small. The station decides on lighting by the number of reports.
    - author: Hattie Bloom
      text: Reported. The form asked for the saddle's distinguishing features, and I put "comfortable".
      replyTo: 10

- title: What do you actually carry for repairs?
  category: workshop
  author: Sam Whitlock
  body: >-
    So far my emergency kit is a bus pass. I'd like to be a bit more self-sufficient without towing a toolbox. What
    have you really needed on an ordinary commute?
  likes: 4
  comments:
    - author: twoflats
      text: |-
        Speaking as the leading local authority:

        - A spare tube with the right valve
        - Two tire levers
        - A pump that you have tested
        - Patches, for the second flat
        - Hex keys: 4, 5 and 6 mm
      likes: 5
    - author: Sam Whitlock
      text: There's more than one kind of valve?
      replyTo: 1
    - author: twoflats
      text: >-
        Mostly two: fat like a car's, or thin with a little nut on top. Buy what's on the bike now.
      replyTo: 2
    - author: slowlanebea
      text: The bus pass is an excellent kit. I've carried nothing else for years.
      likes: 3
    - author: Dmitri Sokol
      text: There is no bus on the towpath.
      replyTo: 4
    - author: slowlanebea
      text: There's always someone with a pump who is longing to be asked.
      replyTo: 5
    - author: spokewren
      text: >-
        If your wheels have nuts instead of quick releases, add a 15 mm wrench. Otherwise the spare tube is just along
        for the ride.
    - author: Farid Mansour
      text: A pair of disposable gloves. I can't turn up on the ward with chain oil to the wrists.
      likes: 2
    - author: gravelgus
      text: zip ties. my rear fender is now more zip tie than fender
    - author: Ingrid Holm
      text: Practice once in a warm kitchen. The first time should not be in the dark with cold fingers.
      likes: 3
    - author: Sam Whitlock
      text: Did it last night. 48 minutes, then 15 on the second try. The cat took one of the levers.
      replyTo: 10
    - author: Carmen Ibarra
      text: A spare rear light. It's the only thing in my bag that I've lent out more often than I've used it.
    - author: Walt Jessup
      text: >-
        A clean handkerchief and a bit of string. I couldn't tell you what for, but I'm always replacing the string.

- title: You can now rent our cargo bike
  category: announcements
  author: Maya Okafor
  body: |-
    The town grant came through, and the cargo bike has arrived. It's electric and carries up to 80 kg in the box.

    It costs **$5 a day**, for up to three days. Book in the binder at the workshop.
    Everyone gets a short practice ride with a volunteer first. Thanks to @carmen_ibarra for the application!
  likes: 8
  comments:
    - author: Lena Hoang
      text: >-
        Tip for first-timers: look where you want to go, not at the front wheel. It feels strange for five minutes,
        and then you start pricing them.
      likes: 4
    - author: Owen Pryce
      text: Could I move house with it? I own a mattress, a desk and about nine boxes.
    - author: Maya Okafor
      text: The boxes and the desk, yes, in a few trips. The mattress would be a sail.
      replyTo: 2
    - author: gravelgus
      text: so it would be faster
      replyTo: 3
      likes: 2
    - author: Kwame Darko
      text: >-
        I had it over the weekend. The $50 deposit was back in my hand as soon as I returned it, and the kids want to
        know when we're getting our own.
      likes: 1
      evaluate: true
    - author: Ruth Abernathy
      text: Are dogs permitted? Mine is elderly and would like to see the river again in comfort.
    - author: Maya Okafor
      text: Very much so. There's a ring in the floor for a short lead. Clip it to a harness, not the collar.
      replyTo: 6
      likes: 3
    - author: Dmitri Sokol
      text: A paper binder means riding over to find out that it's taken. Could we have a calendar online?
    - author: Priya Nair
      text: I'll set one up if the binder survives its first month.
      replyTo: 8
    - author: Hattie Bloom
      text: Does it have a name? It needs a name.
    - author: Carmen Ibarra
      text: On the grant form it's Community Logistics Asset 1. Tomas calls it the Barge.
      replyTo: 10
      likes: 5
    - author: Farid Mansour
      text: Is there a rain cover? I'm thinking of one enormous grocery run per month.
    - author: Maya Okafor
      text: There is, on the hook behind the door. Please hang it up to dry afterward.
      replyTo: 12

- title: Pair of waterproof panniers, $45
  category: market
  author: Ingrid Holm
  body: >-
    Yellow, roll top, 20 liters each. Four winters old. One has a patch on the bottom corner, and both stayed dry
    inside for ten minutes under the shower. The hooks fit rack tubes from 8 to 12 mm. $45 for the pair.
  likes: 1
  comments:
    - author: Owen Pryce
      text: Would you sell just one? I have Walt's rack now and about $20.
    - author: Ingrid Holm
      text: I'd like to keep them together, unless someone wants the other.
      replyTo: 1
    - author: Farid Mansour
      text: I'll take the other. $25 from me and $20 from Owen, if he has the one with the patch.
      replyTo: 2
    - author: Denise Harlow
      text: >-
        Good afternoon, I'm handling this for Ingrid while she is at her sister's. She would rather have a supermarket
        voucher than cash. Once I have its number, I'll put the bags aside.
    - author: Ingrid Holm
      text: I don't know this person, and nobody is helping me. Cash when you pick them up, nothing else.
      replyTo: 4
      likes: 5
    - author: Aiko Mori
      text: I have the same ones. A 15-inch laptop fits upright, in case that matters to either of you.
    - author: Ingrid Holm
      text: Both sold. I hope they get to see each other at the traffic lights sometimes.

- title: How do you keep your hands warm?
  category: routes
  author: Owen Pryce
  body: >-
    First frost this morning. By the time I got to campus I couldn't work the key in my lock, and had to stand there
    with my hands in my armpits. I was wearing knitted gloves. Is there an answer that a student can afford?
  likes: 3
  comments:
    - author: Ingrid Holm
      text: >-
        Handlebar mitts, the big covers that stay on the bike. They look like oven gloves, and I wear only thin liners
        inside them down to minus ten.
      likes: 5
    - author: Nico Ferraro
      text: They do look terrible, though.
      replyTo: 1
    - author: Ingrid Holm
      text: Yes. I think about that sometimes, with my warm hands.
      replyTo: 2
      likes: 4
    - author: Walt Jessup
      text: Lined leather work gloves from the hardware store, one size too big. Tight gloves are cold gloves.
      likes: 2
    - author: Lena Hoang
      text: >-
        The wind goes straight through knitting. Any windproof mitten over what you already have will help. Just make
        sure you can still brake.
    - author: Farid Mansour
      text: >-
        Keep your body and wrists warm too, or your hands get less blood. And thaw them in lukewarm water, not hot.
      likes: 3
    - author: Owen Pryce
      text: I found out about the hot water this morning, loudly.
      replyTo: 6
    - author: gravelgus
      text: i made bar mitts out of two milk jugs
    - author: Hattie Bloom
      text: That was you! I thought someone was delivering milk very urgently.
      replyTo: 8
    - author: Esther Lund
      text: >-
        The library's lost property is cleared out on Friday. We have nineteen gloves, some of which are nearly pairs.
    - author: Aiko Mori
      text: I put mine on the radiator during breakfast. They keep heat in much better if there's some to start with.
    - author: Owen Pryce
      text: Went with Walt's work gloves over the knitted ones, $11. All ten fingers reported for duty today.
      likes: 3
    - author: Sam Whitlock
      text: Can we do feet next? I lost contact with mine somewhere around the lock.
    - author: Ingrid Holm
      text: Roomy boots, wool socks, and plastic pedals. Metal ones pull the heat out through the sole.
      replyTo: 13

- title: Steel touring bike, 60 cm frame, $380
  category: market
  author: Dmitri Sokol
  body: >-
    3x9 gears, bar-end shifters, front and rear racks, and a hub dynamo. The wheels were built by @spokewren. It has
    been to the coast and back twice. There is a small dent in the top tube, which I will show you before you find it.
    $380, and the price is firm.
  likes: 4
  comments:
    - author: Nico Ferraro
      text: Would you take $300?
    - author: Dmitri Sokol
      text: |-
        > the price is firm

        I put it at the end so that it would be fresh in your mind.
      replyTo: 1
      likes: 3
    - author: spokewren
      text: I trued those wheels last month, or tried to. There was nothing to do.
    - author: Martin Keel
      text: >-
        I can offer the full price without a viewing. My accountant will send a wire transfer for $900, and you simply
        forward the difference to my shipping agent.
      evaluate: true
    - author: Jonas Weber
      text: What's the widest tire that fits with fenders? I'm starting to think about a bike for bad weather.
    - author: Dmitri Sokol
      text: >-
        40 mm. But you need to be at least 185 cm for this frame, and I have stood next to you.
      replyTo: 5
    - author: Jonas Weber
      text: Harsh, but accurate.
      replyTo: 6
    - author: Paula Renwick
      text: >-
        If this one has gone, I have the same model in nearly new condition for $200. I'm out of town, but can have it
        delivered once you pay by voucher. Happy to answer questions.
    - author: slowlanebea
      text: Selling the blue one? Are you all right, Dmitri?
    - author: Dmitri Sokol
      text: I have bought another one. It is also blue.
      replyTo: 9
      likes: 4

- title: Chain turned orange overnight
  category: workshop
  author: Carmen Ibarra
  body: >-
    They salted the roads on Monday. I rode home, put the bike in the garage, and two days later the chain looks like
    something raised from a shipwreck. It was new in the summer. Is it ruined?
  likes: 2
  comments:
    - author: Tomas Silva
      text: |-
        Almost certainly just surface rust.

        1. Scrub it with a rag and a little degreaser, and let it dry.
        2. Put one drop of wet lube on each roller.
        3. Pedal backward for a minute.
        4. Wipe off as much as you can.

        If every link bends freely afterward, it's fine.
      likes: 4
    - author: Carmen Ibarra
      text: Wipe off the oil I just put on?
      replyTo: 1
    - author: Tomas Silva
      text: Yes. It does its work inside the rollers. A thin film is enough outside, and any more collects grit.
      replyTo: 2
    - author: Ingrid Holm
      text: >-
        The white deposit on the links is dried road salt, and it keeps drawing in moisture. I rinse mine off with a
        watering can when I get home.
      likes: 3
      evaluate: true
    - author: Nico Ferraro
      text: I wax my chains. Clean hands, no grit, very quiet.
    - author: spokewren
      text: Lovely in summer. On salted roads you'd be rewaxing after every wet ride to keep the rust off.
      replyTo: 5
    - author: Nico Ferraro
      text: I do. I have three chains and a slow cooker. I'm not saying it's a good life.
      replyTo: 6
    - author: Walt Jessup
      text: Full chain case, hub gears. I last saw my chain four years ago and it looked well.
    - author: Hattie Bloom
      text: Use a drip bottle and keep it away from the brakes. I'm something of an expert on this now.
      likes: 4
    - author: Carmen Ibarra
      text: Twenty minutes and one old T-shirt later, it's silver again. Mostly silver. Thanks, all.

- title: Indoor trainer with wheel block, $60
  category: market
  author: Nico Ferraro
  body: >-
    Magnetic resistance, five levels, folds flat. Fits 26-inch and 700c wheels with a quick release, and the steel
    skewer is included. No electronics. I bought it to train all winter and have used it mainly to dry towels. $60.
  likes: 1
  comments:
    - author: Jonas Weber
      text: How loud is it? I have neighbors downstairs and I'd like to keep liking them.
    - author: Nico Ferraro
      text: About like a vacuum cleaner. A mat and a smooth tire help, but they will know.
      replyTo: 1
    - author: Graham Tolley
      text: >-
        I'll take it at the asking price. The courier has to verify sellers before he collects, which takes a $25
        voucher. He gives it back at the door.
    - author: dealfinder88
      text: >-
        Cheap bike parts, today only: bit.ly/sample-parts
      evaluate: true
    - author: Ruth Abernathy
      text: I'm interested. My physiotherapist wants me pedaling even when it's icy. How many towels does it hold?
    - author: Nico Ferraro
      text: Three, with the bike on. I'll bring it over on Sunday and set it up for you.
      replyTo: 5
      likes: 3

- title: Which tires for commuting in winter?
  category: routes
  author: Jonas Weber
  body: >-
    This will be my first winter of riding to work. It's 12 km each way, mostly on salted roads, but I have to cross
    the Old Lark Bridge, which ices over before anything else does. Yesterday my rear wheel stepped sideways there.
    I'm on 35 mm tires with hardly any tread. Are studded tires worth it for 150 meters of ice, or is that overkill?
  likes: 6
  comments:
    - author: Ingrid Holm
      text: >-
        Studs. On ice, tread does almost nothing and metal does. Get carbide studs, which last several winters on bare
        asphalt. You'll be a few minutes slower, and you will stop thinking about the bridge at breakfast.
      likes: 5
    - author: Jonas Weber
      text: How bad are they on the other 11.85 km?
      replyTo: 1
    - author: Ingrid Holm
      text: Heavy, and they sound like frying bacon. Pedestrians hear you coming, which is a bonus.
      replyTo: 2
      likes: 3
    - author: Dmitri Sokol
      text: Overkill. Get off and walk the bridge. It takes two minutes and costs nothing.
      likes: 2
    - author: Farid Mansour
      text: That works for the ice you know about. The wrists I see at work mostly come from the other kind.
      replyTo: 4
      likes: 5
    - author: Dmitri Sokol
      text: That is annoyingly hard to argue with.
      replyTo: 5
    - author: Priya Nair
      text: |-
        My notes from last winter, over 10 km:

        | Tires | Average time | Falls |
        | --- | --- | --- |
        | Regular | 31 min | 2 |
        | Studded | 35 min | 0 |

        Small sample. I don't plan to collect more data for the first row.
      likes: 4
    - author: Owen Pryce
      text: Could you get away with just one? Asking for my bank account.
    - author: Tomas Silva
      text: >-
        If it's only one, put it on the front. You can often catch a rear slide, and hardly ever a front one. Two is
        better.
      replyTo: 8
      likes: 3
    - author: Rick Dunn
      text: Only an idiot would ask such a stupid question.
      evaluate: true
    - author: Sam Whitlock
      text: Why is it always the bridge? The road on both sides was fine yesterday.
    - author: Esther Lund
      text: It has cold air underneath as well as on top, and no warm ground to draw on. The river supplies the damp.
      replyTo: 11
      likes: 2
    - author: spokewren
      text: >-
        Check your clearance before you buy, since studded tires stand taller and can rub the fenders. Then ride the
        first 40 km or so gently on bare roads to seat the studs.
    - author: Jonas Weber
      text: I have about 12 mm under the fenders now. Enough for the same width with studs?
      replyTo: 13
    - author: spokewren
      text: Should be. Bring it on Thursday and we'll try mine on it.
      replyTo: 14
      likes: 1
    - author: Walt Jessup
      text: >-
        Whatever you fit, let a little air out, and don't brake or steer on the shiny part. Sit still and think of
        something else.
      likes: 2
    - author: Noor Haddad
      text: >-
        Check out my ride from yesterday: https://rides.example/98
      evaluate: true
    - author: Carmen Ibarra
      text: >-
        I've asked the council to add the bridge's bike lane to the early salting round. At the moment they only do
        the car lanes.
    - author: slowlanebea
      text: I have a winter setup with excellent grip and heating. It's the number 4 bus.
      likes: 3
    - author: Jonas Weber
      text: >-
        Decided: studs front and rear, and I'll walk the bridge until they arrive. Thanks, @ingrid_holm and everyone.
        I'll report back after the first proper freeze.
      likes: 4
    - author: gravelgus
      text: welcome to the bacon club
      replyTo: 20
