using System.CommandLine;
using System.Text;
using System.Text.Json.Nodes;
using Massif.Client;
using Massif.Configuration;
using Massif.Domain;
using Massif.Events;
using Massif.Ledger;
using static System.FormattableString;

namespace Massif.Cli;

/// <summary><c>massif verify</c>: checks a proof offline.</summary>
internal static class VerifyCommand
{
    private const long ChainBytesMax = 256 * 1024 * 1024;
    private const string AddChain = "If cores were renewed or replaced after the policy was written, add --chain";
    private const string OtherEpoch =
        "If cores were renewed or replaced, use --policy with a policy from before it was signed, and --chain";

    /// <summary>Creates the command.</summary>
    public static Command Create()
    {
        var proof = new Argument<string>("proof")
        {
            Description = "The file that massif ledger prove, massif incident report or massif report audit wrote.",
        };
        var policy = new Option<string>("--policy")
        {
            Description = "The file that massif ledger policy wrote. Get it from a source that you trust.",
            HelpName = "FILE",
        };
        var domain = new Option<string?>(DomainLocation.OptionName)
        {
            Description = $"Without --policy: trust the current cores in this domain directory. Default: ${DomainLocation.Variable}.",
            HelpName = "DIR",
        };
        var audit = new Option<bool>("--audit") { Description = "Accept only an audit report that the cores have computed." };
        var chain = ChainOption();
        var json = new Option<bool>("--json") { Description = "Print what a valid proof establishes as one JSON object." };
        var edgeKey = EdgeSignature.KeyOption();
        var incomplete = new Option<bool>("--allow-incomplete")
        {
            Description = "Accept a report that lists something as incomplete or not proved, or an incident report that is not signed.",
        };
        var command = new Command(
            "verify",
            "Check a proof or a signed report, and print what it establishes. Needs no network. Exits with 0 if " +
            "it is valid, and with 1 if it is not or a file cannot be read.")
        {
            proof, policy, domain, chain, json, edgeKey, incomplete, audit,
        };
        command.SetAction(parse =>
        {
            // Never the current directory, where a forger could have put a description beside the file.
            if (parse.GetValue(policy) is null && !DomainLocation.IsChosen(parse))
                return LedgerOutput.Reject(parse, "Specify whom to trust, with --policy FILE or --domain DIR.");
            try
            {
                var (isReport, auditFile) = (false, default(AuditFile));
                List<Proof> lines = [];
                var (proofs, gaps, signer) = Read("proof", parse.GetValue(proof)!, text =>
                {
                    if (parse.GetValue(audit) || AuditFile.Resembles(text))
                    {
                        auditFile = AuditFile.Parse(text);
                        return ([], [], null);
                    }

                    isReport = text.StartsWith('<');
                    if (isReport) lines = CaseReport.OpenLines(text);
                    if (isReport) return CaseReport.Open(text);
                    if (text.Length > Proof.BytesMax) throw new FormatException(Invariant($"it exceeds {Proof.BytesMax} bytes"));
                    return ([Proof.Parse(text)], [], null);
                }, CaseReport.MaxBytes);
                if (auditFile is not null)
                {
                    var signers = Trust(parse, new(new(auditFile.Origin, 0, default), auditFile.Signatures), auditFile.CheckCores);
                    return AuditVerification.Verify(parse, auditFile, signers, parse.GetValue(json)) || parse.GetValue(incomplete)
                        ? ExitCodes.Ok
                        : throw new FormatException("the report as a whole. To accept it with these limits, add --allow-incomplete");
                }

                Policy PolicyOf(Proof read) => Trust(parse, read.Checkpoint, read.CheckSignatures);

                // Only the cores sign a log line. A policy that asks for more must not reject every report for that.
                var uncovered = lines.RemoveAll(line => NeedsCosigners(() => ProofVerifier.Verify(line, PolicyOf(line))));
                if (uncovered > 0) LedgerOutput.Say(parse, Invariant($"WARNING: log lines that only the exporter states: {uncovered}."));
                proofs.AddRange(lines);
                var verified = proofs.ConvertAll(read =>
                {
                    var trusted = PolicyOf(read);
                    var entry = ProofVerifier.Verify(read, trusted);
                    return (read, entry, trusted, EdgeSignature.Check(entry, parse.GetValue(edgeKey)));
                });
                foreach (var (read, entry, trusted, edge) in verified)
                    Print(parse, read, entry, [.. trusted.WitnessesOf(read.Checkpoint)], edge, parse.GetValue(json));
                if (!isReport) return ExitCodes.Ok;
                LedgerOutput.Say(parse, Invariant($"Valid proofs: {proofs.Count}. ") + (signer is null
                    ? "WARNING: the report's own text is not signed. Rely only on the contents printed here."
                    : $"The report is unchanged since {signer} exported it. The text around its proofs is that person's statement."));
                foreach (var gap in gaps) LedgerOutput.Say(parse, $"NOT PROVED: {gap}");
                return (signer is not null && gaps.Count == 0) || parse.GetValue(incomplete)
                    ? ExitCodes.Ok
                    : throw new FormatException("the report as a whole. To accept only its valid proofs, add --allow-incomplete");
            }
            catch (FormatException invalid)
            {
                parse.InvocationConfiguration.Error.WriteLine(Output.Printable($"NOT VERIFIED: {invalid.Message.TrimEnd('.')}."));
                return ExitCodes.Failed;
            }
        });
        return command.WithExamples("massif verify alarm.tlog-proof --policy ledger.policy", "massif verify audit.html --domain prod");

        Policy Trust(ParseResult parse, Checkpoint signed, Func<Policy, string?> check) => parse.GetValue(policy) is { } path
            ? ReadPolicy(path, parse.GetValue(chain), check)(signed)
            : Follow(ReadCores(DomainLocation.Of(parse), signed.Head.Origin), parse.GetValue(chain), check, OtherEpoch)(signed);
    }

    /// <summary>Creates <c>--chain</c>.</summary>
    public static Option<string?> ChainOption() => new("--chain")
    {
        Description = "The file that massif ledger chain wrote, if cores were renewed or replaced after the policy was written.",
        HelpName = "FILE",
    };

    /// <summary>Reads a policy, and returns a function that carries it along a chain to the epoch of a checkpoint.</summary>
    public static Func<Checkpoint, Policy> ReadPolicy(string path, string? chain, Func<Policy, string?>? check = null) =>
        Follow(Read("policy", path, text => (Policy.Parse(text), text)), chain, check, AddChain);

    /// <summary>Reads a proof or a policy.</summary>
    /// <exception cref="FormatException">It cannot be read; the message names the file and the cause.</exception>
    public static T Read<T>(string what, string path, Func<string, T> parse, long bytesMax = Proof.BytesMax)
    {
        try
        {
            if (!File.Exists(path)) throw new FormatException(Directory.Exists(path) ? "it is a directory" : "it does not exist");
            if (new FileInfo(path).Length > bytesMax) throw new FormatException(Invariant($"it exceeds {bytesMax} bytes"));
            return parse(TextEncodings.ReadFile(path));
        }
        catch (Exception error) when (error is FormatException or IOException or UnauthorizedAccessException)
        {
            throw new FormatException($"the {what} {path} cannot be read: {error.Message}", error);
        }
    }

    private static bool NeedsCosigners(Action verify)
    {
        try
        {
            verify();
            return false;
        }
        catch (FormatException error) when (error.Message.Contains(EventStatement.NotCosigned, StringComparison.Ordinal))
        {
            return true;
        }
    }

    private static Func<Checkpoint, Policy> Follow((Policy, string) policy, string? chain, Func<Policy, string?>? check, string advice)
    {
        var (trusted, saved) = policy;
        if (chain is not null)
            return checkpoint => PolicyChain.Follow(saved, Read("chain", chain, LinesOf, ChainBytesMax), checkpoint, check);
        return checkpoint => (check is null ? trusted.Check(checkpoint) : check(trusted)) is { } error && HasNewKeys(trusted, checkpoint)
            ? throw new FormatException($"{error}. {advice}")
            : trusted;
    }

    /// <summary>Returns the policy of a directory's cores. The file supplies only the name of the log, never a key.</summary>
    private static (Policy, string) ReadCores(string directory, string origin)
    {
        var (domain, errors) = DomainDescription.Load(Path.Combine(directory, "domain.yaml"));
        if (domain is null) throw new FormatException($"the domain in {directory} cannot be read: {errors[0]}");
        if (origin.Split('/') is not ["massif", var name, var seed] || name != domain.Name || !seed.All(char.IsAsciiHexDigitLower))
            throw new FormatException($"it is of the log {origin}, and not of the domain {domain.Name}");
        var text = DomainPolicy.TextOf(domain, origin);
        return (Policy.Parse(text), text);
    }

    private static string[] LinesOf(string text) => text.ReplaceLineEndings("\n").Split('\n');

    private static bool HasNewKeys(Policy policy, Checkpoint checkpoint) => policy.Keys.Any(key => key.Name == checkpoint.Head.Origin)
        && checkpoint.Signatures.Any(one => policy.Keys.Any(key => key.Name == one.Name) && !policy.Keys.Any(key => key.IsNamedBy(one)));

    private static void Print(
        ParseResult parse, Proof proof, ProvenEntry entry, IReadOnlyList<string> witnesses, EdgeSignature? edge, bool json)
    {
        var (head, content, time) = (proof.Checkpoint.Head, Encoding.UTF8.GetString(entry.Content.Span), Rfc3339.ToString(entry.Time));
        var hasTenant = entry.Tenant != DomainTenant.DefaultName;
        if (json)
        {
            var facts = new JsonObject
            {
                ["kind"] = entry.Kind,
                ["id"] = entry.Id,
                ["ordered"] = time,
                ["origin"] = head.Origin,
                ["index"] = proof.Index,
                ["size"] = head.Size,
                ["cosigned_by"] = new JsonArray([.. witnesses.Select(name => JsonValue.Create(name))]),
                ["statement"] = proof.Data.Statement is not null,
                ["redacted"] = entry.Redacted,
                ["signed_by"] = edge?.ToJson(),
                ["content"] = content,
            };
            if (hasTenant) facts["tenant"] = entry.Tenant;
            Output.PrintJson(parse, facts);
            return;
        }

        string[] lines =
        [
            $"VALID: {entry.Kind} {entry.Id}".TrimEnd(),
            .. hasTenant ? [$"tenant       {entry.Tenant}"] : Array.Empty<string>(),
            $"ordered      {time}",
            Invariant($"log          {head.Origin}, entry {proof.Index} of {head.Size}"),
            $"cosigned by  {string.Join(", ", witnesses)}",
            $"content      {(proof.Data.Statement is null ? "hashed into the log" : "stated by the cores, from a batch in the log")}",
            .. entry.Redacted is { } when
                ? [Invariant($"redacted     {when:u}: other events of its batch were erased, and the rest was sealed again")]
                : Array.Empty<string>(),
            .. edge?.Lines ?? [],
            "",
            .. content.TrimEnd('\n').Split('\n'),
        ];
        foreach (var line in lines) parse.InvocationConfiguration.Output.WriteLine(Output.Printable(line));
    }
}
