using System.Text.Json;
using Massif.Configuration;
using Massif.Events;
using Massif.Mis.Edge.Processing.Pipeline;

namespace Massif.Mis.Edge.Tests.Pipeline;

/// <summary>The step <c>tag</c>.</summary>
public sealed class TagTests
{
    private const string Header = "<38>1 2023-11-14T22:13:20Z ";

    [Fact]
    public void Later_steps_see_the_words_and_each_is_there_once()
    {
        var pipeline = new TestPipeline("""
            pipeline:
              - {tag: [dmz, pci], if: host.name == pay-1}
              - {tag: dmz, if: host.name != pc-1}
              - {tag: cards, if: tags has pci}
              - {tag: dm, if: host.name == none}
              - {keep: outside, if: tags has dmz and not tags has dm}
            """);
        Assert.Equal(["dmz", "pci", "cards"], Words(pipeline.Take(Login("pay-1"))));
        Assert.Equal(["dmz"], Words(pipeline.Take(Login("web-1"))));
        Assert.Null(pipeline.Take(Login("pc-1")));
        Assert.Equal(1, pipeline.Counter("massif_pipeline_changed_events_total{step=\"2\",kind=\"tag\"}"));
    }

    [Theory]
    [InlineData("""web-1 app - - - {"msg": "x", "tags": ["pci"]}""")]
    [InlineData("""web-1 app - - - {"msg": "x", "tags": "pci"}""")]
    [InlineData("""web-1 app - - [agent@32473 tags="pci"] x""")]
    public void A_sender_adds_no_word(string line) =>
        Assert.Equal(["dmz"], Words(new TestPipeline("pipeline: [{tag: dmz}]").Take(Header + line)));

    [Fact]
    public void A_user_with_the_name_of_a_word_does_not_erase_it()
    {
        var pipeline = new TestPipeline("pipeline: [{tag: root}, {anonymise: {fields: [user.name], how: mask}}, {tag: done}]");
        var changed = pipeline.Take(Login("web-1"));
        Assert.Equal("***", changed!.Value.GetProperty("user.name").GetString());
        Assert.Equal(["root", "done"], Words(changed));
    }

    [Fact]
    public void Events_with_other_words_are_not_merged()
    {
        var pipeline = new TestPipeline("""
            pipeline:
              - {tag: pci, if: host.name == pay-1}
              - {tag: dmz, if: host.name == web-1}
              - aggregate: {seconds: 5, key: [user.name]}
              - tag: seen
            """);
        foreach (var host in (string[])["pay-1", "web-1", "pay-1", "web-1", "web-1"]) pipeline.Take(Login(host));
        Assert.Equal(
            ["1 pci seen", "2 dmz seen"],
            pipeline.Released(KeptEvents.All).Select(one => $"{one.GetProperty("massif.count")} {string.Join(' ', Words(one))}"));
    }

    [Theory]
    [InlineData("[{tag: pci}, {keep: some, if: tags has pcii}]", "pcii")]
    [InlineData("[{drop: some, if: host.name == a or (tags has late and not tags has pci)}, {tag: pci}]", "pci")]
    public void A_step_cannot_test_a_word_that_no_earlier_one_adds(string steps, string word)
    {
        var errors = new ConfigErrors();
        TestPipeline.Read($"pipeline: {steps}", errors);
        Assert.Equal($"no earlier step adds the tag '{word}'", Assert.Single(errors.Items).Message);
    }

    [Fact]
    public void Flags_other_characters_and_too_many_words_are_refused_with_their_lines()
    {
        var errors = new ConfigErrors();
        TestPipeline.Read(
            $$"""
            pipeline:
              - tag:
                  - dmz
                  - replayed
              - tag: "a,b"
              - tag: {{new string('x', EventWord.LengthMax + 1)}}
              - tag: []
              - tag: [{{string.Join(", ", Enumerable.Range(0, EventTags.WordsMax))}}]
            """,
            errors);
        Assert.Equal(
            [
                "4: 'replayed' is reserved for a flag that Massif sets; choose another tag",
                "5: is not a valid tag", "6: is not a valid tag",
                "7: has 0 items", "has 33 different tags",
            ],
            errors.Items.Select(error => error.Key == "pipeline" ? error.Message : $"{error.Line}: {error.Message}").Order());
    }

    private static string Login(string host) => $"{Header}{host} sshd 7 - - Failed password for root from 192.0.2.7 port 5000 ssh2";

    private static string[] Words(JsonElement? one) =>
        [.. one!.Value.GetProperty("tags").Deserialize<string[]>()!.Where(tag => !FlagNames.TryParse(tag, out _))];
}
