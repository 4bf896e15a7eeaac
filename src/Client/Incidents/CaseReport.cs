using System.Net;
using System.Security.Cryptography;
using System.Text;
using System.Text.RegularExpressions;
using Massif.Contracts;
using Massif.Domain;
using Massif.Ledger;

namespace Massif.Client;

/// <summary>The report of an incident: an HTML page with proofs, and a last line with the page's hash and the proof of that.</summary>
/// <param name="DomainName">The name of the domain.</param>
/// <param name="Case">The case.</param>
/// <param name="Proofs">The proofs, and what they establish.</param>
/// <param name="Gaps">What could not be proved.</param>
/// <param name="Policy">The text of the ledger's policy; null without a ledger.</param>
public sealed partial record CaseReport(
    string DomainName, IncidentCase Case, IReadOnlyList<(Proof Proof, ProvenEntry Entry)> Proofs, IReadOnlyList<string> Gaps,
    string? Policy)
{
    /// <summary>The size of the largest file.</summary>
    public const int MaxBytes = 64 * 1024 * 1024;

    /// <summary>Gets the triggering lines of alarms, by their IDs.</summary>
    public IReadOnlyDictionary<string, AlarmLines> Lines { get; init; } = new Dictionary<string, AlarmLines>();

    /// <summary>Gets the proofs of those lines, except the ones that are in <see cref="Proofs"/> because they are attached.</summary>
    public IReadOnlyList<(Proof Proof, ProvenEntry Entry)> LineProofs { get; init; } = [];

    /// <summary>Returns the SHA-256 of a page, whatever its line endings.</summary>
    public static string HashOf(string page) =>
        Convert.ToHexStringLower(SHA256.HashData(Encoding.UTF8.GetBytes(page.ReplaceLineEndings("\n").Trim())));

    /// <summary>Returns a text in base64.</summary>
    public static string Encode(string text) => Convert.ToBase64String(Encoding.UTF8.GetBytes(text));

    /// <summary>Returns the file for a page. The proof is that of the decision that names its hash; null if there is none.</summary>
    public static string Seal(string page, Proof? proof) => $"{page.Trim()}\n<!-- massif-report {HashOf(page)} {Encode($"{proof}")} -->\n";

    /// <summary>Returns the proofs in a file, what it could not prove, and who signed it. The caller must verify every proof.</summary>
    /// <exception cref="FormatException">The file was changed.</exception>
    public static (List<Proof> Proofs, List<string> Gaps, string? Signer) Open(string file)
    {
        var end = file.LastIndexOf("<!-- massif-report ", StringComparison.Ordinal);
        if (end < 0 || file[end..].TrimEnd().Split(' ') is not [_, _, var hash, var seal, "-->"] || hash != HashOf(file[..end]))
            throw new FormatException("it is not an incident report, or was changed or truncated after its export");
        var proofs = ProofLink().Matches(file).Select(link => Decode(WebUtility.HtmlDecode(link.Groups[1].Value))).ToList();
        var gaps = Gap().Matches(file).Select(gap => WebUtility.HtmlDecode(gap.Groups[1].Value)).ToList();
        if (seal.Length == 0) return proofs.Count > 0 ? (proofs, gaps, null) : throw new FormatException("the report has no proofs");
        proofs.Add(Decode(seal));
        return proofs[^1].Data is { Sealed: null } data && Leaf.Parse(Encoding.UTF8.GetBytes(data.Leaf)).Kind == LeafKind.Decision
            && SignedText.TryParse(data.Body.Span, out var signed) && signed.Kind == DecisionKind.Incidents
            && IncidentEdit.Parse(signed.Text, new()) is { Do: IncidentEdit.Report, Ids: [var named] } && named == hash
                ? (proofs, gaps, signed.Operator)
                : throw new FormatException("the report is not the one that was signed");
    }

    /// <summary>Returns the proofs of the triggering lines in a file that <see cref="Open"/> has accepted.</summary>
    /// <exception cref="FormatException">One is malformed.</exception>
    public static List<Proof> OpenLines(string file) =>
        [.. LineLink().Matches(file).Select(link => Decode(WebUtility.HtmlDecode(link.Groups[1].Value)))];

    private static Proof Decode(string text) => Proof.Parse(Encoding.UTF8.GetString(Convert.FromBase64String(text)));

    [GeneratedRegex("""\.tlog-proof" href="data:text/plain;base64,([^"]*)""")]
    private static partial Regex ProofLink();

    [GeneratedRegex("""<a class="line" href="data:text/plain;base64,([^"]*)""")]
    private static partial Regex LineLink();

    [GeneratedRegex("""<li class="gap">([^<]*)""")]
    private static partial Regex Gap();
}
