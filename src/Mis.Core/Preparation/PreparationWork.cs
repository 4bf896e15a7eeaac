using System.Globalization;
using System.Text;
using Massif.Cep;
using Massif.Contracts;
using Massif.Hosting.Members;
using Massif.Query;
using Massif.Replicated.Feeds;
using Massif.Replicated.Preparation;
using Massif.RuleFiles;

namespace Massif.Mis.Core.Preparation;

/// <summary>The work of a core's member: it prepares the batches that its core sends. Its only state is the rules.</summary>
internal sealed class PreparationWork : IMemberWork
{
    private RuleSet? _previous;

    /// <summary>Returns the setup for a member: lines with the digest of the rules, the level and the channels, then the rules.</summary>
    /// <param name="setup">The setup of the core.</param>
    /// <param name="ownRules">The text of the core's own rule file, which applies until rules are decided.</param>
    public static byte[] SetupOf(MatchSetup setup, string ownRules)
    {
        var text = string.Concat(setup.RuleTexts) is { Length: > 0 } decided ? decided : ownRules;
        return Encoding.UTF8.GetBytes(string.Create(
            CultureInfo.InvariantCulture, $"{DigestOf(setup.Rules)}\n{setup.FeatureLevel}\n{string.Join(' ', setup.Channels)}\n{text}"));
    }

    /// <inheritdoc />
    public Func<IMemberWorker> Prepare(ReadOnlyMemory<byte> setup)
    {
        if (Encoding.UTF8.GetString(setup.Span).Split('\n', 4) is not [var digest, var number, var channels, var text]
            || !int.TryParse(number, CultureInfo.InvariantCulture, out var level))
            throw new InvalidDataException("the rules are incomplete");
        _ = Enum.TryParse<Dialect>(digest.Split(' ')[^1], out var dialect); // The digests below differ if it is none.
        var rules = text.Length == 0 ? RuleSet.Empty.At(dialect) : Compile(text, dialect);
        if (rules is null || DigestOf(rules) != digest)
            throw new InvalidDataException("the text of the rules differs from the rules of the core");
        _previous = rules;
        var compiled = new MatchSetup(level, [.. channels.Split(' ')], MatchSetup.RulesAt(level, rules));
        return () => new PreparationWorker(compiled);
    }

    // A list of parts is followed by one line for each.
    private RuleSet? Compile(string text, Dialect dialect)
    {
        if (!RulePartList.Is(text)) return RuleFile.Parse("rules", text, new(), dialect);
        var lines = text.Split('\n');
        return PartedRules.Compile(RulePartList.HashesIn(lines[0] + "\n"), Load, new(), _previous, dialect);

        RuleFilePart Load(int index) => RuleFilePart.Decompress(lines.ElementAtOrDefault(index + 1) ?? "", out var error)
            ?? throw new InvalidDataException($"a part of the rules {error}");
    }

    private static string DigestOf(RuleSet rules) => $"{Convert.ToHexString(rules.Digest.AsSpan())} {rules.Dialect}";
}

/// <summary>Responds to requests with one setup: on a member, and on its core to check the member. For one thread at a time.</summary>
internal sealed class PreparationWorker : IMemberWorker
{
    private readonly BatchPreparer _preparer;
    private Dictionary<(OutputContent, string?), OutputFilter> _filters = [];

    public PreparationWorker(MatchSetup setup)
    {
        _preparer = new(setup.FeatureLevel);
        _preparer.Use(setup);
    }

    public MatchSetup Setup => _preparer.Setup;

    /// <inheritdoc />
    public ReadOnlyMemory<byte> Process(ReadOnlyMemory<byte> request)
    {
        var previous = _filters;
        _filters = []; // Only those of the last request stay compiled.
        return Respond(MemberRequest.Read(request, Compile));

        OutputFilter Compile(OutputContent content, string? where) => _filters[(content, where)] =
            previous.GetValueOrDefault((content, where))
            ?? new(content, where, OutputCondition.Of(content, where, Setup.FeatureLevel).Events!);
    }

    /// <summary>Returns the bytes of the response.</summary>
    public ReadOnlyMemory<byte> Respond(MemberRequest request) =>
        MemberResponse.ToBytes(_preparer.Prepare(request.Batch, request.Outputs));
}
