<?xml version="1.0" encoding="utf-8"?>
<disqus xmlns="http://disqus.com" xmlns:dsq="http://disqus.com/disqus-internals">
<thread dsq:id="1">
  <forum>allotment</forum>
  <link>http://localhost:8000/tomatoes/</link>
  <title>Tomatoes on a north-facing plot</title>
  <createdAt>2024-08-18T08:00:00Z</createdAt>
  <author><name>Tom Okafor</name><username>tom</username></author>
</thread>
<thread dsq:id="2">
  <forum>allotment</forum>
  <link>http://localhost:8000/compost/</link>
  <title>A year of compost</title>
  <createdAt>2024-08-18T08:00:00Z</createdAt>
  <author><name>Tom Okafor</name><username>tom</username></author>
</thread>
<post dsq:id="11">
  <message>Which variety did you use? Mine stayed green until October, and I ended up with six jars of chutney.</message>
  <createdAt>2024-08-19T09:12:00Z</createdAt>
  <isDeleted>false</isDeleted><isSpam>false</isSpam>
  <author><name>Maya Lindqvist</name><username>maya</username></author>
  <thread dsq:id="1"/>
</post>
<post dsq:id="12">
  <message>Sungold. It is about two weeks earlier than anything else we have tried.</message>
  <createdAt>2024-08-19T11:40:00Z</createdAt>
  <isDeleted>false</isDeleted><isSpam>false</isSpam>
  <author><name>Tom Okafor</name><username>tom</username></author>
  <thread dsq:id="1"/><parent dsq:id="11"/>
</post>
<post dsq:id="13">
  <message>Thank you, that goes on the list for spring.</message>
  <createdAt>2024-08-19T12:05:00Z</createdAt>
  <isDeleted>false</isDeleted><isSpam>false</isSpam>
  <author><name>Maya Lindqvist</name><username>maya</username></author>
  <thread dsq:id="1"/><parent dsq:id="12"/>
</post>
<post dsq:id="14">
  <message>Green ones also ripen indoors, in a paper bag with an apple.</message>
  <createdAt>2024-08-20T07:30:00Z</createdAt>
  <isDeleted>false</isDeleted><isSpam>false</isSpam>
  <author><name>Priya Raman</name><username>priya</username></author>
  <thread dsq:id="1"/><parent dsq:id="11"/>
</post>
<post dsq:id="15">
  <message>A white wall behind the buckets made a real difference for us.</message>
  <createdAt>2024-08-22T18:02:00Z</createdAt>
  <isDeleted>false</isDeleted><isSpam>false</isSpam>
  <author><name>Jonas Weber</name><username>jonas</username></author>
  <thread dsq:id="1"/>
</post>
<post dsq:id="21">
  <message>How often did you turn the heap?</message>
  <createdAt>2024-10-03T16:45:00Z</createdAt>
  <isDeleted>false</isDeleted><isSpam>false</isSpam>
  <author><name>Priya Raman</name><username>priya</username></author>
  <thread dsq:id="2"/>
</post>
</disqus>
