using System.CommandLine;
using System.Diagnostics.CodeAnalysis;
using System.IO.Enumeration;
using System.Net;
using System.Text.RegularExpressions;
using Massif.Admin;
using Massif.Configuration;
using Massif.Contracts;
using Massif.Domain;
using Massif.Mis.Edge.Settings;
using Massif.Storage;

namespace Massif.Cli;

/// <summary><c>massif sources add</c>: edits the text of an edge's node.yaml, so that its comments and layout stay.</summary>
internal static class SourceAddCommand
{
    private const string ByHand = "Nothing was changed. To edit node.yaml yourself, see docs/collect/inputs/README.md.";
    private const string InListener = @"(?m)(?<=^    - name: syslog-(?:udp|tcp)\n(?:      .*\n)*      ";

    public static Command Create()
    {
        var files = List("--file", "PATH", "Follow these log files from their beginning. A quoted pattern also matches future files.");
        var senders = List("--from", "NETWORK", "Accept unencrypted syslog from these addresses or networks, on all interfaces.");
        var id = new Option<string>("--edge") { Description = "The edge. Default: the only one in DIR/nodes.", HelpName = "ID" };
        var command = new Command("add", "Follow local files, or accept syslog from other machines. This edits the node.yaml of an edge.")
        {
            files, senders, id, OperatorAccess.DomainOption(),
        };
        command.SetAction(parse => Run(parse, parse.GetValue(id), parse.GetValue(files) ?? [], parse.GetValue(senders) ?? []));
        return command.WithExamples("massif sources add --file \"/var/log/nginx/*.log\"", "massif sources add --from 192.168.0.0/16");
    }

    private static Option<string[]> List(string name, string value, string description) =>
        new(name) { Description = description, HelpName = value, AllowMultipleArgumentsPerToken = true };

    private static void Run(ParseResult parse, string? id, string[] files, string[] senders)
    {
        if (files.Length + senders.Length == 0 || files.Contains("")) throw Failure.Invalid("Specify --file PATH or --from NETWORK.");
        var (home, terminal) = (DomainLocation.RootOf(DomainLocation.Of(parse)), new CommandTerminal(parse));
        var edges = LocalNodes.In(home).Where(node => node.Options is not { Edge: null } && node.Id == (id ?? node.Id)).ToList();
        if (edges.Count > 1) throw Failure.Invalid($"Choose one with --edge: {string.Join(", ", edges.Select(node => node.Id))}");
        if (edges is not [var edge]) throw Failure.Invalid($"{home}/nodes has no {id ?? "edge"}. Run this on the machine of the edge.");
        if (edge.Options is null) throw Failure.Of(NodeOptions.Load(edge.File, EdgeOptions.Read).Errors);
        var before = File.ReadAllText(edge.File).Replace("\r\n", "\n", StringComparison.Ordinal);
        var followed = YamlDocument.Parse(edge.File, before, new())!.Map("edge")!.Maps("files", 0, int.MaxValue)
            .SelectMany(input => input.List("paths", 0, int.MaxValue)).OfType<YamlScalar>().Select(path => path.Text).ToList();
        var text = senders.Aggregate(before, WithSender);
        foreach (var path in files.Select(Path.GetFullPath).Except(followed).ToList())
        {
            if (Directory.Exists(path)) throw Failure.Invalid($"{path} is a directory. Use a pattern: '{Path.Join(path, "*.log")}'");
            if (followed.Find(old => Matches(old, path) || Matches(path, old)) is { } other)
                throw Failure.Invalid($"{path} overlaps {other}, so lines could be read twice.", ByHand);
            if (File.Exists(path)) File.OpenRead(path).Dispose(); // Fails without the permission to read it.
            else if (!path.AsSpan().ContainsAny('*', '?')) terminal.Say($"Warning: {path} does not exist yet.");
            text = WithFile(text, path);
            followed.Add(path);
        }

        foreach (var line in LineDiff.Between(before, text)) terminal.Show($"{line.Sign} {line.Line}");
        Save(edge.File, text, Confirmation.IsSet(parse, Confirmation.DryRun));
        terminal.Show(text == before ? $"{edge.File} already has this." : $"Changed {edge.File}. If the edge uses a copy, update it.");
        terminal.Show($"It applies from the next start of {edge.Id}: restart massif up, or its service. Then see: massif sources");
        if (senders.Length > 0 && FirstSource.TestLine(edge, Dns.GetHostName()) is { } test) terminal.Show($"On a sender, try: {test}");

        static bool Matches(string pattern, string path) =>
            FileSystemName.MatchesSimpleExpression(pattern.Replace("**/", "*", StringComparison.Ordinal), path, ignoreCase: false)
            && (pattern.Contains("**", StringComparison.Ordinal) || pattern.AsSpan().Count('/') == path.AsSpan().Count('/'));
    }

    private static string WithFile(string text, string path)
    {
        if (!Regex.IsMatch(text, "(?m)^  files:")) text = Replace(text, @"(?m)^edge:.*\n", line => $"{line}  files:\n");
        var name = Enumerable.Range(1, text.Length).Select(n => $"file-{n}").First(one => !text.Contains(one, StringComparison.Ordinal));
        return Replace(text, @"(?m)^  files:.*\n", line => $"{line}    - {{name: {name}, paths: [{YamlText.Quoted(path)}]}}\n");
    }

    private static string WithSender(string text, string sender)
    {
        var range = AddressRange.Parse(sender, out var error) ?? throw Failure.Invalid($"--from: {error}.");
        var (item, any) = ($"\"{range}\"", range.IsIPv6 ? "[::]" : "0.0.0.0");
        text = Replace(
            text, InListener + @"allowed_senders: \[)[^\]]+", old => old.Contains(item, StringComparison.Ordinal) ? old : $"{old}, {item}");
        return Replace(
            text, InListener + @"address: "")\S+(?=:\d+"")",
            host => host == "[::1]" ? "[::]" : host == "0.0.0.0" || AddressWarning.IsLoopback(host) ? any : host);
    }

    private static string Replace(
        string text, [ConstantExpected] string pattern, Func<string, string> change) => Regex.IsMatch(text, pattern)
        ? Regex.Replace(text, pattern, match => change(match.Value))
        : throw Failure.NotDone("The inputs are not laid out as massif init writes them.", ByHand);

    // The file is overwritten, so that it keeps its owner and mode. If that fails, the validated draft remains.
    private static void Save(string file, string text, bool isDryRun)
    {
        var draft = $"{file}.draft";
        AtomicFile.Write(draft, text, isPrivate: true);
        var errors = NodeOptions.Load(draft, EdgeOptions.Read).Errors;
        if (errors.Count == 0 && !isDryRun) File.WriteAllText(file, text);
        File.Delete(draft);
        if (errors.Count > 0) throw Failure.Of(errors, FailureKind.NotDone).With(ByHand);
        if (isDryRun) throw new DryRunException();
    }
}
