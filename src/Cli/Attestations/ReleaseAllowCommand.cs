using System.CommandLine;
using Massif.Admin;
using Massif.Provisioning;

namespace Massif.Cli;

/// <summary><c>massif release allow</c>: edits the section <c>releases</c> of a running domain.</summary>
internal static class ReleaseAllowCommand
{
    /// <summary>Creates the command.</summary>
    public static Command Create()
    {
        var keys = new Argument<string[]>("KEY")
        {
            Description = "Keys to allow: PEM files, or public keys as in domain.yaml.",
            Arity = ArgumentArity.ZeroOrMore,
        };
        var revoke = new Option<string[]>("--revoke") { Description = "Stop allowing this key.", HelpName = "KEY" };
        var serial = new Option<long?>("--min-serial") { Description = "Reject releases with a lower serial number.", HelpName = "N" };
        var force = new Option<bool>("--force") { Description = "Make the change even if it excludes a release that is running." };
        var yes = Help.YesOption();
        var command = new Command(
            "allow",
            "Set which releases the wardens of a domain may start. The change starts a new epoch. It is rejected if a warden could " +
            "not start its current release again.\n\n" +
            "Exit status:\n0: The domain has these settings.\n1: The change was not made.\n2: Invalid arguments or configuration.")
        {
            keys, revoke, serial, force, yes,
        };
        return SessionCommand.Bind(command, async (parse, session, cancel) =>
        {
            var present = session.Domain.Releases ?? new([], 0);
            var revoked = parse.GetValue(revoke)!.Select(ReleaseKey.LoadPublic).ToList();
            var allowed = present.Keys.Concat(parse.GetValue(keys)!.Select(ReleaseKey.LoadPublic)).Except(revoked).ToList();
            var unknown = revoked.Except(present.Keys).Select(ReleaseKey.TextOf).FirstOrDefault();
            if (unknown is not null) throw Failure.Invalid($"--revoke: the domain has no key {unknown}.");
            if (allowed.Count == 0) throw Failure.Invalid("At least one key must be allowed.");

            return await ReleaseChange.RunAsync(
                session, new(allowed, parse.GetValue(serial) ?? present.MinSerial), parse.GetValue(yes), parse.GetValue(force), cancel);
        }).WithExamples("massif release allow release.key.pub", "massif release allow --min-serial 3000  # after every node is upgraded");
    }
}
