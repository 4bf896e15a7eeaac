using System.CommandLine;
using Massif.Admin;
using Massif.Domain;
using Massif.Mis.Edge.Settings;
using Massif.Storage;
using Massif.Vault;
using NSec.Cryptography;

namespace Massif.Cli;

/// <summary><c>massif backup</c>: everything of a node that cannot be made again, in one file.</summary>
internal static class BackupCommand
{
    private const string StandardOutput = "-";

    /// <summary>Makes the command.</summary>
    public static Command Create()
    {
        var node = new Option<string>("-c", "--config")
        {
            Description = "Path to the node's node.yaml, or to the console.yaml of a team console.",
            HelpName = "FILE",
            Required = true,
        };
        var spool = new Option<bool>("--spool") { Description = "Include the spool of an edge, which is the default." };
        var noSpool = new Option<bool>("--no-spool")
        {
            Description = "Leave out the spool of an edge. A restore then loses its undelivered events, even those of files.",
        };
        var recipients = RecipientOption.Create("--encrypt-to");
        var json = new Option<bool>("--json") { Description = "Print one JSON object." };
        var file = new Argument<string>("FILE")
        {
            Description = "The backup file to create (mode 0600), or - for standard output. It must not exist.",
        };
        var command = new Command(
            "backup",
            "Back up a node or team console to a single file. The backup contains the configuration, keys, certificates, rules, and " +
            "received domain descriptions, and a console's accounts and proposals. The node can keep running. The file contains private " +
            "keys, so use --encrypt-to. A core's journal is never included, because a core restored with an old journal would not know " +
            "how it has voted.\n\n" +
            "Exit status:\n0: The backup was written.\n1: A file could not be read or written.\n2: Invalid arguments or configuration.")
        {
            file, node, spool, noSpool, recipients, json,
        };
        command.Validators.Add(result =>
        {
            if (result.GetValue(spool) && result.GetValue(noSpool)) result.AddError("Specify --spool or --no-spool, not both.");
            if (result.GetResult(file)?.Tokens is [{ Value: var name }] && name.EndsWith(".age", StringComparison.OrdinalIgnoreCase)
                && result.GetResult(recipients) is null)
            {
                result.AddError($"{name} would not be encrypted. Add --encrypt-to, or choose a name without .age.");
            }
        });
        command.SetAction(parse => Run(
            parse, parse.GetValue(node)!, parse.GetValue(file)!, WantsSpool(parse), parse.GetValue(json),
            [.. parse.GetValue(recipients)!.Select(Age.ParseRecipient)]));
        return command.WithExamples(
            "massif backup -c /etc/massif/nodes/core1/node.yaml core1.tgz",
            "massif backup -c /etc/massif/nodes/core1/node.yaml - | gpg --symmetric --output core1.tgz.gpg  # encrypt the backup");

        bool? WantsSpool(ParseResult parse) => parse.GetValue(spool) ? true : parse.GetValue(noSpool) ? false : null;
    }

    private static int Run(ParseResult parse, string nodeFile, string file, bool? wantsSpool, bool json, PublicKey[] recipients)
    {
        var (files, domain) = ConsoleFiles.IsConsole(nodeFile) ? LoadConsole(nodeFile) : LoadNode(nodeFile);
        var console = parse.InvocationConfiguration;
        var withSpool = wantsSpool ?? files.Role == "edge"; // The read positions are past the lines that only the spool has.
        if (withSpool && files.Role != "edge")
            throw Failure.Invalid($"--spool: {files.Id} is a {files.Role}, and only an edge has a spool");
        if (domain.Find(files.Id) is { Role: NodeRole.Core, Warden: not null })
        {
            console.Error.WriteLine(
                $"WARNING: this backup expires at the next renewal of {files.Id}. Back up its warden instead (docs/operate/backup.md).");
        }

        var backup = new NodeBackup(files, domain) { Recipients = recipients, Decrypt = key => Decrypt(key, console.Error) };
        if (file == StandardOutput)
        {
            using var output = Console.OpenStandardOutput();
            Explain(backup.Write(withSpool, output), file: null, json, recipients.Length > 0, console.Error);
            return ExitCodes.Ok;
        }

        if (File.Exists(file) || Directory.Exists(file)) throw Failure.Invalid($"{file} exists; nothing was changed");
        Explain(WriteFile(backup, withSpool, file), file, json, recipients.Length > 0, console.Output);
        return ExitCodes.Ok;
    }

    private static byte[]? Decrypt(string keyFile, TextWriter error)
    {
        try
        {
            return System.Text.Encoding.ASCII.GetBytes(KeyEncryption.DecryptAsync(keyFile).GetAwaiter().GetResult());
        }
        catch (IOException cause) when (Environment.IsPrivilegedProcess)
        {
            throw Failure.NotDone(
                $"Cannot decrypt {keyFile}, so no backup was made: {cause.Message.TrimEnd('.')}. " +
                "If the machine ID has changed, the key is lost. " +
                "Restore an earlier backup, or give the node new keys with: massif domain invite --replace");
        }
        catch (IOException)
        {
            error.WriteLine($"WARNING: cannot decrypt {keyFile}, so this backup works only on this machine. Run the command as root.");
            return null;
        }
    }

    private static (IBackupFiles Files, DomainDescription Domain) LoadNode(string file)
    {
        var (options, errors) = NodeOptions.Load(file, EdgeOptions.Read);
        if (options is null || errors.Count > 0) throw Failure.Of(errors);
        var (domain, failures) = NodeConfig.LoadDomain(options);
        if (domain is null || failures.Count > 0) throw Failure.Of(failures);
        return (new NodeFiles(file, options), domain);
    }

    private static (IBackupFiles Files, DomainDescription Domain) LoadConsole(string file)
    {
        var files = new ConsoleFiles(file);
        var (domain, errors) = DomainDescription.Load(files.DomainFile);
        return (files, domain ?? throw Failure.Of(errors));
    }

    private static BackupManifest WriteFile(NodeBackup backup, bool withSpool, string file)
    {
        using var output = OwnerOnly.CreateFile(file);
        try
        {
            var manifest = backup.Write(withSpool, output);
            output.Sync();
            return manifest;
        }
        catch
        {
            File.Delete(file); // Half a backup is worse than none.
            throw;
        }
    }

    private static void Explain(BackupManifest backup, string? file, bool json, bool isEncrypted, TextWriter output)
    {
        if (json)
        {
            output.WriteLine(System.Text.Encoding.UTF8.GetString(backup.ToJson()));
            return;
        }

        var size = backup.Files.Sum(one => one.Bytes) / 1024;
        var place = (file ?? "standard output") + (isEncrypted ? " (encrypted)" : "");
        output.WriteLine($"Backup of {backup.Node} in {place}: {backup.Files.Count} files, {size:N0} KiB, with its private keys.");
        foreach (var line in RestoredNode.About(backup)) output.WriteLine(line);
        if (file is not null) output.WriteLine($"Restore it with: massif restore {file} DIR{(isEncrypted ? " --identity FILE" : "")}");
    }
}
