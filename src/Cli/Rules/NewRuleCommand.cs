using System.CommandLine;
using Massif.Admin;

namespace Massif.Cli;

/// <summary><c>massif rules new</c>: a rule from a search.</summary>
internal static class NewRuleCommand
{
    /// <summary>Makes the command.</summary>
    public static Command Create()
    {
        var query = new Argument<string>("QUERY") { Description = "A query of \"massif search\", in quotes." };
        var command = new Command(
            "new",
            "Create a rule from a search, and print it as a rule file. The filter becomes the condition, \"stats\" or \"timechart\" " +
            "the key, aggregate and window, and a following \"where\" the threshold. Differences from the search are noted on " +
            "standard error. No domain is required.\n\n" +
            "Exit status:\n0: The rule was printed.\n2: The query is invalid, or a rule cannot express it.")
        {
            query,
        };
        command.SetAction(parse =>
        {
            var (text, error, notes) = SearchRule.From(parse.GetValue(query)!);
            if (text is null) throw Failure.Invalid(Output.Printable(error!));
            parse.InvocationConfiguration.Output.Write(text);
            foreach (var note in notes) parse.InvocationConfiguration.Error.WriteLine($"Note: {Output.Printable(note)}");
            LoadedRules.Warn(LoadedRules.Parse(text), parse);
        });
        return command.WithExamples(
            "massif rules new \"event.outcome:failure | stats count by source.ip | where count > 9\" > my-rule.yaml");
    }
}
