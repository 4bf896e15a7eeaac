using System.Text;
using Massif.Events;
using Massif.Query;
using Massif.Query.Erasures;

namespace Massif.Cep.Tests.Erasures;

/// <summary>An erasure takes whole values, where a search finds any part of a text.</summary>
public sealed class WholeValuesTests
{
    [Theory]
    [InlineData("bob@example.org", "sent to <Bob@example.org>.", "Bob@example.org")]
    [InlineData("ann", "cannot open /home/ann/notes", "ann")]
    [InlineData("ann", @"logon of CORP\ann", "ann")]
    [InlineData("ann", """{"text":"hello\nann"}""", "ann")]
    [InlineData("ann", "GET /?q=hello%20ann", "ann")]
    [InlineData("józef", """{"user":"J\u00f3zef"}""", "Józef")]
    [InlineData("4711", "order id:4711, paid", "4711")]
    [InlineData("192.0.2.7", "ssh root@192.0.2.7:22", "192.0.2.7")]
    [InlineData("2001:db8::1", "from 2001:db8:0:0:0:0:0:1 port 22", "2001:db8:0:0:0:0:0:1")]
    [InlineData("192.0.2.0/24", "from 192.0.2.70", "192.0.2.70")]
    [InlineData("\"Ann Lee\"", "for Ann Lee.", "Ann Lee")]
    [InlineData("bob*", "for bobby", "bobby")]
    [InlineData("*@example.org", "to mary.bob@example.org", "mary.bob@example.org")]
    [InlineData("bob@*.org", "to bob@example.org", "bob@example.org")]
    [InlineData("/bob[0-9]+/", "for bob12", "bob12")]
    [InlineData("ann OR bob", "cannot find bob", "bob")]
    [InlineData("message:ann", "for ann", "ann")]
    [InlineData("user.name:jo*", "anything", "joanna")]
    [InlineData("ann OR user.name:joanna", "cannot", "joanna")]
    [InlineData("ann NOT bob", "for ann", "ann")]
    [InlineData("\"mia%40example.org\"", "GET /?to=mia%40example.org&x=1", "mia@example.org")]
    public void A_whole_value_is_taken_and_listed(string query, string line, string value)
    {
        var selection = Select(query, line, isTaken: true);
        Assert.Equal([(value, 1)], selection.Matched.Rank());
        Assert.Equal(0, selection.LeftOut);
    }

    [Theory]
    [InlineData("bob@example.org", "to jimbob@example.org", "jimbob@example.org")]
    [InlineData("bob@example.org", "to mary.bob@example.org", "mary.bob@example.org")]
    [InlineData("bob@example.org", "to bob@example.org.uk", "bob@example.org.uk")]
    [InlineData("bob", "for bob-smith", "bob-smith")]
    [InlineData("bob", "for bob_2", "bob_2")]
    [InlineData("bob", "logon of BOB$", "BOB$")]
    [InlineData("bob", "GET /?to=bob%40example.org", "bob@example.org")]
    [InlineData("bob", """{"user":"bob\u00e9"}""", "bobé")]
    [InlineData("ina", @"logon of CORP\tina", "tina")]
    [InlineData("4711", "order 14711", "14711")]
    [InlineData("4711", "took 4711.5 ms", "4711.5")]
    [InlineData("\"aa:bb:cc\"", "mac aa:bb:cc:dd:ee:ff", "aa:bb:cc:dd:ee:ff")]
    [InlineData("192.0.2.7", "oid 1.192.0.2.7", "1.192.0.2.7")]
    [InlineData("\"Bo Lee\"", "for Jimbo Leeds", "Jimbo Leeds")]
    [InlineData("bob*", "for jimbobby", "jimbobby")]
    [InlineData("*bob*", "for jimbob", "jimbob")]
    [InlineData("*@example.org", "to bob@example.org.uk", "bob@example.org.uk")]
    [InlineData("/bob[0-9]+/", "for jimbob12", "jimbob12")]
    [InlineData("eve OR bob", "for jimbob", "jimbob")]
    [InlineData("for bob", "for jimbob", "jimbob")]
    [InlineData("message:bob", "for jimbob", "jimbob")]
    [InlineData("message contains bob", "for jimbob", "jimbob")]
    [InlineData("user.name:*ann*", "anything", "joanna")]
    [InlineData("user.name starts_with jo", "anything", "joanna")]
    public void A_part_of_a_longer_value_is_left_out_and_reported(string query, string line, string longer)
    {
        var selection = Select(query, line, isTaken: false);
        Assert.Equal([(longer, 1)], selection.Longer.Rank());
        Assert.Equal((1, 0), (selection.LeftOut, selection.Matched.Values.Count));
    }

    [Fact]
    public void Only_terms_that_may_identify_somebody_name_values()
    {
        var terms = Select("user.name:joanna massif.channel:events NOT bob OR eve", "for nobody", isTaken: true).ListNamingTerms();
        Assert.Equal([("joanna", true), ("eve", false)], terms.Select(term => (term.Names.Distinct().Single(), term.HasFurtherConditions)));
    }

    [Theory]
    [InlineData("jdoe", "sudo: USER=JDOE ; COMMAND=id", "jdoe")]
    [InlineData("mia@example.org", "GET /?to=mia%40example.org", "mia%40example.org")]
    [InlineData("Ann Lee", "GET /?name=Ann+Lee", "Ann+Lee")]
    [InlineData("jdoe", "proctitle=7375006A646F65", "7375006A646F65")]
    [InlineData("jdoe", "proctitle=73756A646F65", null)]
    [InlineData("jdoe", "for jdoe2", null)]
    [InlineData("2001:db8::1", "client 2001:db8::1 closed", "2001:db8::1")]
    [InlineData("2001:db8::1", "client 2001:db8::1:5 closed", null)]
    [InlineData("2001:db8::", "client 2001:db8::1 closed", null)]
    [InlineData("::1", "client 2001:db8::1 closed", null)]
    public void Another_spelling_is_found_with_the_query_that_takes_it(string value, string line, string? spelling)
    {
        var names = new ErasedNames([value]);
        Assert.True(EventFilter.TryParseSearch(names.ToCondition(), out var filter, out _) && filter.Holds(EventOf(line).View));
        Assert.Equal(spelling, names.FindIn(EventOf(line).View).SingleOrDefault().Spelling);
        if (spelling is not null) Select(ErasedNames.ToTerm(spelling), line, isTaken: true);
    }

    [Theory]
    [InlineData("_all like \"*JDoe@example.org*\"", true)]
    [InlineData("""message matches "jdoe@example\\.org" """, true)]
    [InlineData("user.name == ajdoe@example.org", false)]
    public void A_recorded_query_has_a_name_only_as_a_whole(string query, bool hasName) =>
        Assert.Equal(hasName, new ErasedNames(["jdoe@example.org"]).OccursIn(query));

    [Theory]
    [InlineData("Anna Müller", "Anna Müller")]
    [InlineData("bob OR (Anna Maria Müller) OR eve", "Anna Maria Müller")]
    [InlineData("Müller, Anna", "Müller, Anna")]
    [InlineData("\"Anna Müller\"", null)]
    [InlineData("alice and 0000020", null)]
    [InlineData("Anna -Müller", null)]
    [InlineData("jdoe source.port:40001 user.name:jdoe", null)]
    [InlineData("message contains bob", null)]
    public void Words_without_an_operator_are_found(string query, string? phrase) =>
        Assert.Equal(phrase, AdjacentWords.Find(query)?.Phrase);

    [Theory]
    [InlineData("jdoe", "Request of JDoe.", true)]
    [InlineData("jd*", "Request of jdoe", true)]
    [InlineData("jdoe AND 1", "Request of jdoe", true)]
    [InlineData("jdoe AND 1", "Request 14 of jdoe2", false)]
    public void A_reason_has_a_name_only_as_a_whole(string query, string reason, bool hasName) =>
        Assert.Equal(hasName, Select(query, "login 1 of jdoe", isTaken: true).IsNamedIn(reason));

    private static WholeValues Select(string query, string line, bool isTaken)
    {
        Assert.True(UserSearch.TryRead(query, out var condition, out var error), error);
        Assert.True(WholeValues.TryParse(condition, query, out var selection, out error), error);
        Assert.True(selection.Filter.Holds(EventOf(line).View), "a search does not find it");
        Assert.Equal(isTaken, selection.Take(EventOf(line).View));
        return selection;
    }

    private static EncodedEvent EventOf(string line)
    {
        var (draft, encoded) = (new EventDraft(), new EncodedEvent());
        draft.Reset(Encoding.UTF8.GetBytes(line));
        draft.SetText(EventField.Message, draft.Raw);
        draft.SetText(EventField.UserName, "joanna"u8);
        encoded.Set(draft);
        return encoded;
    }
}
