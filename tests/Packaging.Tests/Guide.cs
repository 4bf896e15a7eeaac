using System.Text.RegularExpressions;

namespace Massif.Packaging.Tests;

/// <summary>
/// Follows a page of the manual literally. A block marked sh or bash is run once. In a block marked console, each command after "# " is
/// repeated until it prints the line below it, where "..." stands for any text.
/// </summary>
internal sealed partial class Guide(string page, DebianMachine machine)
{
    /// <summary>Returns the first block of a section, for a command that a test must run in its own way.</summary>
    public static string CodeOf(string page, string section) => BlocksOf(page, section)[0].Groups["code"].Value;

    /// <summary>Runs the blocks of these sections.</summary>
    public async Task FollowAsync(params string[] sections)
    {
        foreach (var section in sections)
        {
            foreach (Match block in BlocksOf(page, section))
            {
                var code = block.Groups["code"].Value;
                if (block.Groups["kind"].Value == "console") await ExpectAsync(code);
                else await machine.RunAsync($"{code}\nexport -p >/root/.profile"); // The reader keeps one shell open.
            }
        }
    }

    private static MatchCollection BlocksOf(string page, string section)
    {
        var parts = File.ReadAllText(Path.Combine(Checkout.Root, "docs", page)).Split("\n## ");
        var blocks = Block().Matches(Assert.Single(parts, part => part.StartsWith($"{section}\n", StringComparison.Ordinal)));
        Assert.NotEmpty(blocks);
        return blocks;
    }

    private async Task ExpectAsync(string session)
    {
        foreach (var step in session.TrimEnd().Split('\n').Chunk(2))
        {
            Assert.StartsWith("# ", step[0], StringComparison.Ordinal);
            var expected = string.Join(".*", step[1].Split("...", StringSplitOptions.TrimEntries).Select(Regex.Escape));
            await machine.UntilAsync(step[0][2..], output => Regex.IsMatch(output, expected));
        }
    }

    [GeneratedRegex("^```(?<kind>sh|bash|console)\n(?<code>.*?)^```", RegexOptions.Singleline | RegexOptions.Multiline)]
    private static partial Regex Block();
}
