using System.CommandLine;
using System.CommandLine.Parsing;
using System.Net;
using System.Text.Json;
using Massif.Domain;
using Massif.Events;
using Massif.Hosting;

namespace Massif.Cli;

/// <summary>The options that name a running edge, and questions to it.</summary>
internal sealed class RunningEdge
{
    private static readonly TimeSpan Timeout = TimeSpan.FromSeconds(5);

    /// <summary>Gets the option for its file.</summary>
    public Option<string?> File { get; } = new("--config", "-c") { Description = "Path to the edge's node.yaml.", HelpName = "FILE" };

    /// <summary>Gets the option for its address.</summary>
    public Option<string?> Address { get; } = new("--address")
    {
        Description = "The edge's metrics address (http.listen in node.yaml), as an alternative to --config.",
        HelpName = "IP:PORT",
    };

    /// <summary>Checks that one of the options is there.</summary>
    public void Check(CommandResult result)
    {
        if (result.GetValue(File) is null == result.GetValue(Address) is null) result.AddError("Specify the edge with -c or --address.");
    }

    /// <summary>Returns whether one of the options is there.</summary>
    public bool IsNamed(ParseResult parse) => parse.GetValue(File) is not null || parse.GetValue(Address) is not null;

    /// <summary>Asks for a page. Without an answer, says why, and returns the exit code.</summary>
    public async Task<(int Code, T? Page)> AskAsync<T>(ParseResult parse, string path, Func<byte[], T> read, CancellationToken cancel)
        where T : class
    {
        if (EdgeOf(parse, parse.GetValue(File), parse.GetValue(Address)) is not { } edge) return (ExitCodes.Usage, null);
        using var http = HttpClients.Create(Timeout);
        try
        {
            return (ExitCodes.Ok, read(await http.GetByteArrayAsync(new Uri($"http://{edge}{path}"), cancel)));
        }
        catch (Exception e) when (e is HttpRequestException or JsonException
            || (e is OperationCanceledException && !cancel.IsCancellationRequested))
        {
            var reason = e is OperationCanceledException ? $"no response within {Timeout.TotalSeconds:0} s" : e.Message;
            await parse.InvocationConfiguration.Error.WriteLineAsync(
                $"There is no running edge at {edge}: {EventText.Printable(reason)}", CancellationToken.None);
            return (ExitCodes.Failed, null);
        }
    }

    /// <summary>Returns the address of the edge's metrics; null if the arguments are wrong, which is printed.</summary>
    private static IPEndPoint? EdgeOf(ParseResult parse, string? file, string? address)
    {
        var error = parse.InvocationConfiguration.Error;
        if (file is null)
        {
            if (IPEndPoint.TryParse(address!, out var endpoint) && endpoint.Port > 0) return endpoint;
            error.WriteLine($"--address is '{address}', not an IP address with a port such as 127.0.0.1:7600.");
            return null;
        }

        var (node, errors) = NodeOptions.Load(file, edge: null); // Its inputs may be wrong at the moment.
        if (Report.Errors(errors, parse) is not null) return null;
        if (node!.Role == NodeRole.Edge) return node.HttpListen;
        error.WriteLine($"{file}: the node {node.Id} is not an edge");
        return null;
    }
}
