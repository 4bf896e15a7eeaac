using System.CommandLine;
using System.Text;
using System.Text.Json.Nodes;
using Massif.Admin;
using Massif.Configuration;
using Massif.Events;
using Massif.Ledger;
using static System.FormattableString;

namespace Massif.Cli;

/// <summary><c>massif verify</c>: checks a proof offline.</summary>
internal static class VerifyCommand
{
    /// <summary>Creates the command.</summary>
    public static Command Create()
    {
        var proof = new Argument<string>("proof") { Description = "The file that massif ledger prove wrote." };
        var policy = new Option<string>("--policy")
        {
            Description = "The file that massif ledger policy wrote. Get it from a source that you trust.",
            HelpName = "FILE",
            Required = true,
        };
        var json = new Option<bool>("--json") { Description = "Print what a valid proof establishes as one JSON object." };
        var edgeKey = EdgeSignature.KeyOption();
        var command = new Command(
            "verify",
            "Check a proof from the ledger, and print the alarm or event in it. Needs no domain and no network. Exits with 0 if the " +
            "proof is valid, and with 1 if it is not or a file cannot be read.")
        {
            proof, policy, json, edgeKey,
        };
        command.SetAction(parse =>
        {
            try
            {
                var trusted = Read("policy", parse.GetValue(policy)!, Policy.Parse);
                var read = Read("proof", parse.GetValue(proof)!, Proof.Parse);
                var entry = ProofVerifier.Verify(read, trusted);
                var edge = EdgeSignature.Check(entry, parse.GetValue(edgeKey));
                Print(parse, read, entry, [.. trusted.WitnessesOf(read.Checkpoint)], edge, parse.GetValue(json));
                return ExitCodes.Ok;
            }
            catch (FormatException invalid)
            {
                parse.InvocationConfiguration.Error.WriteLine(Output.Printable($"NOT VERIFIED: {invalid.Message.TrimEnd('.')}."));
                return ExitCodes.Failed;
            }
        });
        return command.WithExamples("massif verify alarm.tlog-proof --policy ledger.policy");
    }

    /// <summary>Reads a proof or a policy.</summary>
    /// <exception cref="FormatException">It cannot be read; the message names the file and the cause.</exception>
    public static T Read<T>(string what, string path, Func<string, T> parse)
    {
        try
        {
            if (!File.Exists(path)) throw new FormatException(Directory.Exists(path) ? "it is a directory" : "it does not exist");
            if (new FileInfo(path).Length > Proof.BytesMax) throw new FormatException(Invariant($"it exceeds {Proof.BytesMax} bytes"));
            return parse(TextEncodings.ReadFile(path));
        }
        catch (Exception error) when (error is FormatException or IOException or UnauthorizedAccessException)
        {
            throw new FormatException($"the {what} {path} cannot be read: {error.Message}", error);
        }
    }

    private static void Print(
        ParseResult parse, Proof proof, ProvenEntry entry, IReadOnlyList<string> witnesses, EdgeSignature? edge, bool json)
    {
        var (head, content, time) = (proof.Checkpoint.Head, Encoding.UTF8.GetString(entry.Content.Span), Rfc3339.ToString(entry.Time));
        if (json)
        {
            Output.PrintJson(parse, new JsonObject
            {
                ["kind"] = entry.Kind,
                ["id"] = entry.Id,
                ["ordered"] = time,
                ["origin"] = head.Origin,
                ["index"] = proof.Index,
                ["size"] = head.Size,
                ["cosigned_by"] = new JsonArray([.. witnesses.Select(name => JsonValue.Create(name))]),
                ["signed_by"] = edge?.ToJson(),
                ["content"] = content,
            });
            return;
        }

        string[] lines =
        [
            $"VALID: {entry.Kind} {entry.Id}".TrimEnd(),
            $"ordered      {time}",
            Invariant($"log          {head.Origin}, entry {proof.Index} of {head.Size}"),
            $"cosigned by  {string.Join(", ", witnesses)}",
            .. edge?.Lines ?? [],
            "",
            .. content.TrimEnd('\n').Split('\n'),
        ];
        foreach (var line in lines) parse.InvocationConfiguration.Output.WriteLine(Output.Printable(line));
    }
}
