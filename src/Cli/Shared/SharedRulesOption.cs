using System.CommandLine;

namespace Massif.Cli;

/// <summary>The option <c>--shared</c> of <c>massif rules</c>.</summary>
internal sealed class SharedRulesOption : Option<bool>
{
    public SharedRulesOption()
        : base("--shared")
    {
        Description = "Use the rules that the provider runs in every tenant but default.";
        Validators.Add(result =>
        {
            if (!result.Implicit && result.Parent?.GetResult("--tenant") is { Tokens.Count: > 0 })
                result.AddError("--shared is for all tenants, so it takes no --tenant.");
        });
    }

    public static bool IsSet(ParseResult parse) =>
        parse.CommandResult.Command.Options.OfType<SharedRulesOption>().Any(option => parse.GetValue(option));
}
