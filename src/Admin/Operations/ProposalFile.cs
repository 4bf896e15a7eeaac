using System.Text;
using System.Text.RegularExpressions;
using Massif.Domain;
using Massif.Storage;
using static System.FormattableString;

namespace Massif.Admin;

/// <summary>The file in which a proposal travels from one administrator to the next. It can have several, in their order.</summary>
internal static partial class ProposalFile
{
    private const string Separator = "# next proposal\n";
    private const long MaxBytes = 256 * 1024 * 1024;

    /// <summary>Writes a new proposal to the domain directory and returns the failure that says what to do next.</summary>
    public static OperationException Create(DomainSession session, params IReadOnlyList<SignedText> proposals)
    {
        var proposal = proposals[0];
        var folder = Directory.CreateDirectory(Path.Combine(session.Home, "proposals")).FullName;
        var file = Path.Combine(folder, proposals.Count > 1 ? $"config-{proposal.Digest.ToString()[..8]}.proposal" : NameOf(proposal));
        Write(file, proposals);
        var rules = proposals.Select(one => $"{session.Domain.Approvals.For(one.Kind)}").Distinct();
        var end = session.Domain.HasWardens && session.Domain.Has(Feature.LastingProposals)
            ? "an administrator changes the domain"
            : "the domain's next epoch begins";
        string[] lines =
        [
            $"Nothing is in force yet: this change needs the signatures of {string.Join(", and of ", rules)}.",
            Invariant($"It is valid until {proposal.Expires:u}, or until {end}."),
            "  Each other administrator:  massif proposal sign FILE",
            "  Then, in this directory:   massif proposal submit FILE",
        ];
        return new(FailureKind.NeedsApproval, lines) { Proposal = file };
    }

    public static string NameOf(SignedText proposal) => $"{ApprovalRules.NameOf(proposal.Kind)}-{proposal.Digest.ToString()[..8]}.proposal";

    /// <summary>Writes a proposal, replacing the file as a whole.</summary>
    public static void Write(string file, params IReadOnlyList<SignedText> proposals) => AtomicFile.Write(
        file, Encoding.UTF8.GetBytes(string.Join(Separator, proposals)), temporary: $"{file}.{Guid.NewGuid():N}.new"); // On a share too.

    /// <summary>Reads the proposals of a file without verifying them.</summary>
    public static IReadOnlyList<SignedText> Read(DomainSession session, string file)
    {
        if (!File.Exists(file)) throw Failure.Invalid($"{file} does not exist, or is not a file.");
        if (new FileInfo(file).Length > MaxBytes) throw Failure.Invalid($"{file} is too large for a proposal.");
        List<SignedText> all = [.. Boundary().Split(File.ReadAllText(file)).Select(text => Parse(session.Domain, file, text))];
        return all.Count == 1 || all.TrueForAll(one => one.Tenant == all[0].Tenant && one.Notes.ContainsKey(DecisionNotes.Config))
            ? all
            : throw Failure.Invalid($"{file} has proposals that do not belong together.");
    }

    /// <summary>Reads one proposal from the content of a file.</summary>
    public static SignedText Read(DomainDescription domain, string file, Stream content)
    {
        using var reader = new StreamReader(content, Encoding.UTF8);
        var buffer = new char[2 * SignedText.BytesMax];
        return Parse(domain, file, new string(buffer, 0, reader.ReadBlock(buffer)));
    }

    [GeneratedRegex(@"(?<=^# (?:signed|approved): [^\n]{1,400}\n)# next proposal[ \r]*\n", RegexOptions.Multiline)]
    private static partial Regex Boundary();

    private static SignedText Parse(DomainDescription domain, string file, string text)
    {
        // Mail programs and editors change line ends. The signature shows whether undoing that restores the text.
        var lines = text.TrimEnd().Split(["\r\n", "\r", "\n"], StringSplitOptions.None);
        string[] forms = [text, string.Join('\n', lines) + "\n", string.Join('\n', lines.Select(line => line.TrimEnd())) + "\n"];
        var found = forms.Select(form => SignedText.TryParse(form, out var read) && read is { Expires: not null, Ends: [] } ? read : null)
            .OfType<SignedText>().ToList();
        if (found.Count > 0) return found.Find(one => one.Verify(domain)?.Code != RejectionCodes.Unauthenticated) ?? found[0];
        throw Failure.Invalid(
            $"{file} is not a proposal, or was cut off or edited. It must end with a \"# signed:\" or \"# approved:\" line.");
    }
}
