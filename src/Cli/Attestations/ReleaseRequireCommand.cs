using System.CommandLine;
using Massif.Admin;

namespace Massif.Cli;

/// <summary><c>massif release require</c>: shows or edits <c>require_attestation</c> in a running domain.</summary>
internal static class ReleaseRequireCommand
{
    private const string Auto = "auto";

    /// <summary>Creates the command.</summary>
    public static Command Create()
    {
        var value = new Argument<string?>("VALUE")
        {
            Description = "Watch a node once its warden has started it (auto, the default), as soon as it has a warden (true), or " +
                "never (false).",
            Arity = ArgumentArity.ZeroOrOne,
        };
        value.AcceptOnlyFromAmong(Auto, "true", "false");
        var yes = Help.YesOption();
        var command = new Command(
            "require",
            "Show or set which nodes raise an alarm if they run without their wardens. A change starts a new epoch.\n\n" +
            "Exit status:\n0: The domain has this setting.\n1: The change was not made.\n2: Invalid arguments or configuration.")
        {
            value, yes,
        };
        return SessionCommand.Bind(command, (parse, session, cancel) => parse.GetValue(value) is { } word
            ? AttestationRequirement.SetAsync(session, word == Auto ? null : word == "true", parse.GetValue(yes), cancel)
            : AttestationRequirement.ShowAsync(session, cancel)).WithExamples("massif release require", "massif release require true");
    }
}
