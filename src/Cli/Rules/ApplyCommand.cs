using System.CommandLine;
using Massif.Admin;
using Massif.Configuration;

namespace Massif.Cli;

/// <summary><c>massif rules apply</c>: a file of rules, decided for all cores at once.</summary>
internal static class ApplyCommand
{
    /// <summary>Makes the command.</summary>
    public static Command Create()
    {
        var (domain, yes, own) = (OperatorAccess.DomainOption(), Help.YesOption(), new ParsersOption());
        var file = new Argument<string>("FILE") { Description = "File with the complete rule set. See docs/detect/rules.md." };
        var command = new Command(
            "apply",
            "Replace all rules of the domain with those in a file. The command runs the examples, shows the changes, asks for " +
            "confirmation, and signs the rules. All cores switch at the same event, so their alarms stay identical. Unchanged rules " +
            "keep their state. To add rules and keep the others, use \"massif rules add\".")
        {
            file, own, yes, domain,
        };
        command.SetAction(async (parse, cancel) =>
        {
            var (errors, path) = (new ConfigErrors(), parse.GetValue(file)!);
            var source = RuleSource.Load(path, errors, warn: parse.InvocationConfiguration.Error.WriteLine);
            errors.ThrowIfAny();
            using var session = await OperatorAccess.OpenSessionAsync(parse, cancel);
            var present = await RuleOperations.ReadAsync(session, cancel);
            source = source!.Admit(path, present, errors);
            if (source is not null) ExampleTest.Check(source.Rules, path, errors, parsers: await own.ReadAsync(parse, session, cancel));
            errors.ThrowIfAny();
            var advice = $"The file replaces all rules. To keep the others: massif rules add {path}";
            await RuleOperations.ReplaceAsync(session, present, source!.Text, advice, parse.GetValue(yes), cancel);
        });
        return command.WithExamples(
            "massif rules export > rules.yaml  # export the rules for editing",
            "massif rules apply rules.yaml");
    }
}
