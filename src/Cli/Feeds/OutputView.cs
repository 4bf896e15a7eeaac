using System.CommandLine;
using System.Text.Json;
using Massif.Admin;
using Massif.Client;
using Massif.Contracts;

namespace Massif.Cli;

/// <summary>The outputs as a table or as JSON.</summary>
internal static class OutputView
{
    /// <summary>Prints them. Exit code 1 if one is in trouble.</summary>
    public static async Task<int> PrintAsync(ParseResult parse, bool json, CancellationToken cancel)
    {
        using var client = await OperatorAccess.ConnectAsync(parse, cancel);
        var status = await client.GetStatusAsync(cancel);
        if (status.Replicas.Count(replica => replica.Report is { LacksState: not true }) < client.Options.OneCorrect)
        {
            Output.Notes(parse, status.Replicas);
            throw Failure.NotDone(status.Replicas.Any(replica => replica.Report?.LacksState == true)
                ? "Too few cores have the state of the domain to list the outputs. See: massif status"
                : "Too few cores responded to list the outputs.");
        }

        var outputs = status.Outputs;
        var console = parse.InvocationConfiguration.Output;
        if (json) console.WriteLine(JsonSerializer.Serialize(new OutputsJson(outputs), OutputJsonContext.Default.OutputsJson));
        else if (outputs.Count == 0) console.WriteLine("The domain has no outputs. Add one with: massif output add");
        else OutputTable.Of(outputs).Print(parse);
        return outputs.All(output => output is { Trouble: null, IsStuck: false }) ? ExitCodes.Ok : ExitCodes.Failed;
    }
}

/// <summary>The JSON of <c>massif output ls</c>.</summary>
internal sealed record OutputsJson(IReadOnlyList<OutputReport> Outputs);

[System.Text.Json.Serialization.JsonSourceGenerationOptions(
    PropertyNamingPolicy = System.Text.Json.Serialization.JsonKnownNamingPolicy.SnakeCaseLower, WriteIndented = true)]
[System.Text.Json.Serialization.JsonSerializable(typeof(OutputsJson))]
internal sealed partial class OutputJsonContext : System.Text.Json.Serialization.JsonSerializerContext;
