using System.CommandLine;
using Massif.Cli.Commands;
using Massif.Domain;
using Massif.Mis.Edge;

namespace Massif.Cli.Pipeline;

/// <summary><c>massif edge preview</c>: what the pipeline and the probes of an edge would do with lines.</summary>
internal static class PreviewCommand
{
    /// <summary>Makes the command.</summary>
    public static Command Create()
    {
        var file = new Option<string>("--config", "-c") { Description = "The node.yaml of the edge.", Required = true, HelpName = "FILE" };
        var totals = new Option<bool>("--totals") { Description = "Print only the totals." };
        var json = new Option<bool>("--json") { Description = "Print one JSON object per line; the last one has the totals." };
        var app = LineInput.AppOption();
        var command = new Command(
            "preview",
            "Read log lines from standard input, and show what the pipeline of an edge does with each, how many bytes it saves, and " +
            "which alerts the probes raise. Starts and stores nothing. Time passes as the lines say. Exit code 0: all lines were " +
            "read. 2: wrong arguments, or a mistake in node.yaml.")
        {
            file, app, totals, json,
        };
        command.SetAction(parse =>
        {
            var path = parse.GetValue(file)!;
            var (node, errors) = NodeOptions.Load(path, EdgeOptions.Read);
            if (Report.Errors(errors, parse) is { } code) return code;
            if (node!.Edge is not EdgeOptions edge || (edge.Pipeline.Count == 0 && edge.Probes.Count == 0))
            {
                parse.InvocationConfiguration.Error.WriteLine($"{path}: edge.pipeline: has no steps, and edge.probes no probe");
                return ExitCodes.Usage;
            }

            using var input = Console.OpenStandardInput();
            var output = new PreviewOutput(parse, parse.GetValue(json), parse.GetValue(totals));
            Preview.Run(input, edge, parse.GetValue(app) ?? "", output);
            return ExitCodes.Ok;
        });
        return command.WithExamples(
            "massif edge preview -c /etc/massif/nodes/edge1/node.yaml < /var/log/syslog",
            "massif edge preview -c node.yaml --totals < /var/log/syslog  # how much would it save?");
    }
}
