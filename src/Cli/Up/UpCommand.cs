using System.CommandLine;
using Massif.Admin;
using Massif.Configuration;
using Massif.Domain;
using Massif.Provisioning;

namespace Massif.Cli;

/// <summary><c>massif up</c>: runs all nodes of a domain that belong to this machine.</summary>
internal static class UpCommand
{
    /// <summary>Makes the command.</summary>
    public static Command Create(ServeConsole serveConsole)
    {
        var directory = new Argument<string>("DIR")
        {
            Description = "The directory created by \"massif init\" or, on another machine, a directory that contains the copied " +
                $"nodes/ID. Default: ${DomainLocation.Variable}, or the current directory.",
            DefaultValueFactory = _ => DomainLocation.FromEnvironment ?? ".",
        };
        var only = new Option<string[]>("--only")
        {
            Description = "Run only this node, even if its address is not local. Repeatable.",
            HelpName = "ID",
            AllowMultipleArgumentsPerToken = true,
        };
        var verbose = new Option<bool>("--verbose", "-v") { Description = "Show every log line of every node." };
        var noConsole = new Option<bool>("--no-console") { Description = "Do not serve the web console." };
        var port = PortOptions.Create<int>(
            "--console-port", "Loopback port of the web console. If it is 0 or unavailable, a free port is used.", lowest: 0);
        port.DefaultValueFactory = _ => UpConsole.DefaultPort;
        var command = new Command(
            "up",
            "Run all of a domain's nodes that belong to this machine. A node or member belongs to this machine if it has a " +
            "directory in DIR/nodes or DIR/members and its address is local. Each runs as a separate process and is restarted if it " +
            "dies, after a delay that grows from 1 to 30 seconds. A node with a directory in DIR/wardens is run by its warden. " +
            "Ctrl-C or SIGTERM stops them all.\n\n" +
            "When the nodes are ready, the command prints \"all nodes are ready\" and a short summary. Warnings and errors of the nodes " +
            "are shown; routine log lines appear only with --verbose.\n\n" +
            "If DIR contains clients/operator, the command also serves the personal web console on loopback. The printed address signs " +
            "the browser in with the operator's permissions, so use --no-console if other users can read the output.\n\n" +
            "Exit status:\n0: Stopped on request.\n1: A node exited and a restart would not help; the log identifies it.\n2: Invalid " +
            "arguments or configuration; nothing was started.\n4: A node's port, address, or data directory was in use or unavailable " +
            "at its first start; the last line identifies it.")
        {
            directory, only, verbose, noConsole, port,
        };
        command.SetAction((parse, cancel) => RunAsync(
            parse,
            parse.GetValue(directory)!,
            parse.GetValue(only) ?? [],
            parse.GetValue(verbose),
            parse.GetValue(noConsole) ? null : parse.GetValue(port),
            serveConsole,
            cancel));
        return command.WithExamples(
            "massif up dom  # run all nodes of this machine",
            "massif up dom --only core1 --only edge1");
    }

    private static async Task<int> RunAsync(
        ParseResult parse, string directory, string[] only, bool verbose, int? consolePort, ServeConsole serve, CancellationToken cancel)
    {
        if (Choose(directory, only, parse) is not { } chosen) return ExitCodes.Usage;
        // The files of a core are not valid at every step of a renewal, which its warden must be able to finish.
        var unsupervised = chosen.Nodes.Where(node => node.Options is null || !File.Exists(NewWarden.FileIn(directory, node.Id)));
        var errors = CheckConfigCommand.CheckNodes(unsupervised.Select(node => node.File))
            .Concat(chosen.Members.SelectMany(member => member.Errors))
            .Distinct()
            .ToArray();
        if (Report.Errors(errors, parse) is { } code) return code;

        var ids = chosen.Nodes.Select(node => node.Id).Concat(chosen.Members.Select(member => member.Id));
        var log = new UpLog(parse.InvocationConfiguration.Output, ids, verbose);
        List<UpNode> nodes =
        [
            .. chosen.Nodes.Select(node => Describe(directory, node, log)),
            .. chosen.Members.Select(member => Describe(member, log)),
        ];
        // Not only the chosen ones.
        var known = LocalNodes.In(directory).Select(node => node.Id).ToHashSet();
        var knownMembers = LocalMembers.In(directory).Select(member => member.Id).ToHashSet();
        IReadOnlyList<UpNode> FindNew()
        {
            if (only.Length > 0) return [];
            UpNode[] found =
            [
                .. LocalNodes.Added(directory, known).Select(node => Describe(directory, node, log)),
                .. LocalMembers.Added(directory, knownMembers).Select(member => Describe(member, log)),
            ];
            nodes.AddRange(found);
            return found;
        }

        try
        {
            var console = consolePort is { } port ? new UpConsole(directory, port, log, serve) : null;
            var summary = UpSummary.Of(directory, chosen.Nodes, verbose);
            return await new UpRun([.. nodes], log, [.. summary], FindNew) { Console = console }.RunAsync(cancel);
        }
        finally
        {
            foreach (var node in nodes) node.Dispose();
        }
    }

    private static UpNode Describe(string directory, NodeDirectory node, UpLog log)
    {
        var (role, health) = (node.Options!.Role, node.Options.HttpListen);
        string[] line = [.. SelfCommand.Line, YamlMap.Word(role), "-c", node.File, "--stop-with-input"];
        return new(node.Id, role, health, line, node.Options.KeyFile, log) { WardenFile = NewWarden.FileIn(directory, node.Id) };
    }

    private static UpNode Describe(MemberDirectory member, UpLog log) => new(
        member.Id, null, null, [.. SelfCommand.Line, "member", "-c", member.File, "--stop-with-input"], member.KeyFile, log);

    /// <summary>Returns the nodes and members to run. If there are none, prints the reason and returns null.</summary>
    private static Chosen? Choose(string directory, string[] only, ParseResult parse)
    {
        var error = parse.InvocationConfiguration.Error;
        var all = new Chosen(LocalNodes.In(directory), LocalMembers.In(directory));
        if (!all.HasAny)
        {
            error.WriteLine($"{directory} has no nodes/ID/node.yaml. Create a new domain with: massif init {directory}");
            return null;
        }

        if (only.Except(all.Ids).ToArray() is { Length: > 0 } unknown)
        {
            error.WriteLine($"--only {unknown[0]}: not in {directory}/nodes, which has {string.Join(", ", all.Ids)}");
            return null;
        }

        if (only.Length > 0) return all.Where(node => only.Contains(node.Id), member => only.Contains(member.Id));
        IReadOnlyList<NodeDirectory> nodes = [];
        if (all.Nodes.Count > 0)
        {
            var (domain, errors) = DomainDescription.Load(LocalNodes.DescriptionIn(directory, all.Nodes));
            if (Report.Errors(errors, parse) is not null) return null;
            nodes = LocalNodes.OfThisMachine(domain!, all.Nodes, LocalNodes.IsThisMachine);
        }

        var ours = all.Where(nodes.Contains, member => member.IsHere);
        var others = string.Join(", ", all.Ids.Except(ours.Ids));
        if (others.Length > 0)
            error.WriteLine($"Not started, as their addresses are not on this machine: {others}. To run one anyway: --only ID");
        return ours.HasAny ? ours : null;
    }

    private sealed record Chosen(IReadOnlyList<NodeDirectory> Nodes, IReadOnlyList<MemberDirectory> Members)
    {
        public bool HasAny => Nodes.Count + Members.Count > 0;

        public IEnumerable<string> Ids => [.. Nodes.Select(node => node.Id), .. Members.Select(member => member.Id)];

        public Chosen Where(Func<NodeDirectory, bool> isNode, Func<MemberDirectory, bool> isMember) =>
            new([.. Nodes.Where(isNode)], [.. Members.Where(isMember)]);
    }
}
