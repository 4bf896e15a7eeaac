using Massif.Configuration;
using Massif.Mis.Edge.Settings;

namespace Massif.Mis.Edge.Tests.Inputs.Journal;

/// <summary>An entry of <c>edge.journal</c>.</summary>
public sealed class JournalOptionsTests
{
    [Fact]
    public void The_message_about_a_misspelt_key_has_the_right_one()
    {
        var errors = new ConfigErrors();
        var entry = YamlDocument.Parse("node.yaml", "directroy: /srv/journal", errors)!;
        JournalOptions.Read("journal", entry);
        entry.End();
        Assert.Contains("directory", Assert.Single(errors.Items).ToString(), StringComparison.Ordinal);
    }
}
