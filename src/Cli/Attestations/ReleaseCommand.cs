using System.CommandLine;
using Massif.Admin;
using Massif.Domain;
using Massif.Provisioning;
using Massif.Warden;

namespace Massif.Cli;

/// <summary><c>massif release</c>: decides which program and configuration wardens start.</summary>
internal static class ReleaseCommand
{
    /// <summary>Creates the command.</summary>
    public static Command Create() => new("release", "Sign, verify, and allow the releases that wardens start.")
    {
        CreateKey(), CreateSign(), CreateVerify(), ReleaseAllowCommand.Create(), ReleaseRequireCommand.Create(), CreateAccept(),
    };

    private static Command CreateKey()
    {
        var file = new Argument<string>("FILE") { Description = "The private key to create (mode 0600). The public key is FILE.pub." };
        var command = new Command("key", "Create an Ed25519 key for signing releases. Keep it off the nodes.") { file };
        command.SetAction(parse =>
        {
            var path = parse.GetValue(file)!;
            if (Array.Find([path, path + ".pub"], Path.Exists) is { } taken) throw Failure.Invalid($"{taken} exists; nothing was changed");
            using var key = ReleaseKey.Create(path);
            File.WriteAllText(path + ".pub", ReleaseKey.PemOf(key.PublicKey));
            return Print(parse, $"Created {path} and {path}.pub. Allow the key with: massif release allow {path}.pub");
        });
        return command.WithExamples("massif release key release.key");
    }

    private static Command CreateSign()
    {
        var directory = Installation();
        var keyFile = new Option<string>("--key") { Description = "The private key.", HelpName = "FILE", Required = true };
        var serial = new Option<uint?>("--serial")
        {
            Description = "The serial number. Default: that of the release's list, or else of its version (1.2.3 is 1002003).",
            HelpName = "N",
        };
        var wardens = new Option<string[]>("--warden")
        {
            Description = "Add the signed list to these wardens' directories, and leave the installation unchanged.",
            HelpName = "DIR",
            AllowMultipleArgumentsPerToken = true,
        };
        var command = new Command("sign", "Sign the list of a release's files. If the release came with a list, its files must match it.")
        {
            directory, keyFile, serial, wardens,
        };
        command.SetAction(parse =>
        {
            var (root, homes) = (parse.GetValue(directory) ?? ReleaseSigner.RunningDirectory, parse.GetValue(wardens)!);
            if (Array.Find(homes, home => !File.Exists(Path.Combine(home, NewWarden.FileName))) is { } other)
                throw Failure.Invalid($"--warden: {other} has no {NewWarden.FileName}");
            using var key = ReleaseKey.Load(parse.GetValue(keyFile)!);
            var list = ReleaseSigner.Describe(root);
            list = list with { Serial = parse.GetValue(serial) ?? list.Serial };
            if (homes.Length == 0) ReleaseSigner.Sign(root, list, key);
            string[] places = homes.Length == 0 ? [root] : [.. homes.Select(home => ReleaseSigner.SignFor(home, list, key))];
            return Print(parse, [$"Signed {Describe(list)}", .. places.Select(at => "  " + Path.Combine(at, ReleaseList.SignatureName))]);
        });
        return command.WithExamples(
            "massif release sign /opt/massif-0.5.0 --key release.key",
            "massif release sign --key release.key --warden /root/massif/wardens/*");
    }

    private static Command CreateVerify()
    {
        var directory = Installation();
        var keys = new Option<string[]>("--key")
        {
            Description = "Require a signature by this key: a PEM file, or a public key as in domain.yaml.",
            HelpName = "KEY",
        };
        var warden = new Option<string>("--warden")
        {
            Description = "Verify as the warden in this directory would, including the configuration of its node.",
            HelpName = "DIR",
        };
        var listOnly = new Option<bool>("--list-only") { Description = "Check only that the list in DIR is allowed, and not its files." };
        var command = new Command(
            "verify",
            "Verify the signature and every file of a release. Give either --key or --warden.\n\n" +
            "Exit status:\n0: The release is verified.\n1: It is rejected.\n2: Invalid arguments.")
        {
            directory, keys, warden, listOnly,
        };
        command.SetAction(parse =>
        {
            var (home, signers) = (parse.GetValue(warden), parse.GetValue(keys)!.Select(ReleaseKey.LoadPublic).ToList());
            if (home is null == (signers.Count == 0)) throw Failure.Invalid("Give either --key or --warden.");
            var files = home is null ? null : new WardenFiles(home);
            return Verify(
                parse, parse.GetValue(directory) ?? files?.Release ?? ReleaseSigner.RunningDirectory,
                files is null ? new(signers, 0) : files.Policy, files, parse.GetValue(listOnly));
        });
        return command.WithExamples(
            "massif release verify /opt/massif-0.5.0 --key release.key.pub", "massif release verify --warden /etc/massif/wardens/core1");
    }

    private static int Verify(ParseResult parse, string directory, ReleasePolicy? policy, WardenFiles? warden, bool listOnly)
    {
        var (release, errors) = listOnly && policy is not null
            ? (null, ReleaseVerifier.CheckList(directory, policy, warden?.Home) is { } error ? [error] : [])
            : ReleaseVerifier.Verify(directory, policy, warden?.Home);
        if (warden is not null) errors = [.. errors, .. new ConfigurationPins(warden.NodeFile).Errors(warden.Home)];
        foreach (var line in errors.Concat(release?.Warnings.Select(warning => "warning: " + warning) ?? []))
            parse.InvocationConfiguration.Error.WriteLine(Output.Printable(line));
        if (errors.Count > 0) return ExitCodes.Failed;
        return release is null
            ? Print(parse, "The release's list is allowed.")
            : Print(parse, $"Verified {Describe(release.List)}", $"Signed by {ReleaseKey.TextOf(release.Signer)}");
    }

    private static Command CreateAccept()
    {
        var warden = new Option<string>("--warden") { Description = "The warden's directory.", HelpName = "DIR", Required = true };
        var command = new Command(
            "accept",
            "Accept the changed configuration of a warded node. This pins its node.yaml and its parser, probe, and pipeline files " +
            "as they are, so review them first. They apply at the node's next start.")
        {
            warden,
        };
        command.SetAction(parse =>
        {
            var files = new WardenFiles(parse.GetValue(warden)!);
            if (Report.Errors(NodeOptions.Load(files.NodeFile, Mis.Edge.Settings.EdgeOptions.Read).Errors, parse) is { } code) return code;
            var pins = new ConfigurationPins(files.NodeFile);
            var changes = pins.Changes(files.Home) ?? [];
            pins.Accept(files.Home);
            return Print(parse, [.. changes, $"Accepted configuration {pins.Digest[..12]}. It applies at the node's next start."]);
        });
        return command.WithExamples("massif release accept --warden /etc/massif/wardens/edge1");
    }

    private static Argument<string?> Installation() => new("DIR")
    {
        Description = "The directory of the release. Default: that of this program.",
        Arity = ArgumentArity.ZeroOrOne,
    };

    private static string Describe(ReleaseList list) => $"{list.Version}, serial {list.Serial}, {list.Files.Count} files: {list.Digest}";

    private static int Print(ParseResult parse, params string[] lines)
    {
        foreach (var line in lines) parse.InvocationConfiguration.Output.WriteLine(Output.Printable(line));
        return ExitCodes.Ok;
    }
}
