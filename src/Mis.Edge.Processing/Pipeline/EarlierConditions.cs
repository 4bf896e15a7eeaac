using System.Diagnostics.CodeAnalysis;
using System.Text.Json;
using System.Text.Json.Serialization;
using Massif.Cep.Level3;
using Massif.Query;
using Massif.Query.Admission;
using Massif.Storage;

namespace Massif.Mis.Edge.Processing.Pipeline;

/// <summary>The conditions that a node ran before release 0.5.0, and that may match other events in today's dialect.</summary>
/// <remarks>
/// Either direction can lose or expose events, so each keeps its meaning until its text changes, which is the operator's consent.
/// Suspending its step would flood the spool, or end an anonymization.
/// </remarks>
public sealed class EarlierConditions
{
    /// <summary>The list in the data directory. A directory that was used but lacks it is that of an earlier release.</summary>
    public const string FileName = "earlier-conditions.json";

    /// <summary>Tells how to give such a condition today's meaning.</summary>
    public const string Remedy = "To accept today's meaning, change its text, for example by putting it in parentheses";

    private static readonly string[] SignsOfUse = [".lock", "inputs", "sources", "spool_*"]; // A restored directory has no lock.

    private readonly string _data;
    private readonly string[]? _listed; // Null if any condition may be one.
    private readonly List<string> _kept = [];

    private EarlierConditions(string data, string[]? listed) => (_data, _listed) = (data, listed);

    /// <summary>Gets those of a new node, and of a text that is checked away from its node.</summary>
    public static EarlierConditions None { get; } = new("", []);

    /// <summary>Gets the conditions that keep their meaning, of those that were read or given to <see cref="Among"/>.</summary>
    public IReadOnlyList<string> Kept => _kept;

    /// <summary>Gets a warning for each of them.</summary>
    public IEnumerable<string> Warnings =>
        from text in _kept
        let reasons = string.Join(", and ", MeaningChanges.AtEdges(text))
        select $"the condition '{text.ReplaceLineEndings(" ")}' keeps its meaning from before release 0.5.0. Today, {reasons}. {Remedy}";

    /// <summary>Returns those among some texts that are known to be from an earlier release.</summary>
    public static EarlierConditions Of(IEnumerable<string> texts) => new EarlierConditions("", null).Among(texts);

    /// <summary>Reads the list of a data directory. If it is corrupt, any condition may be on it.</summary>
    public static EarlierConditions Load(string data)
    {
        var path = Path.Combine(data, FileName);
        try
        {
            if (File.Exists(path)) return new(data, JsonSerializer.Deserialize(File.ReadAllBytes(path), ConditionJson.Default.StringArray));
            var isUsed = Directory.Exists(data) && SignsOfUse.Any(name => Directory.EnumerateFileSystemEntries(data, name).Any());
            return new(data, isUsed ? null : []);
        }
        catch (Exception failure) when (failure is IOException or JsonException)
        {
            return new(data, null);
        }
        catch (UnauthorizedAccessException)
        {
            return new(data, []); // The caller is not the node.
        }
    }

    /// <summary>Reads a condition of the node. An error has its column.</summary>
    public bool TryParse(
        string text, PatternBudget budget, [NotNullWhen(true)] out EventFilter? filter, [NotNullWhen(false)] out string? error)
    {
        if (Keep(text))
        {
            var dialect = EventFilter.TryParse(text, out _, out _, Dialect.Typed) ? Dialect.Typed : Dialect.Decoded;
            return EventFilter.TryParse(text, out filter, out error, dialect, budget);
        }

        var admitted = QueryAdmission.Admit(text, QueryUse.Condition);
        if (admitted.Error is null) return EventFilter.TryParse(admitted.Filter, out filter, out error, Dialect.Decoded, budget);
        (filter, error) = (null, admitted.Error);
        return false;
    }

    /// <summary>Returns the list without any condition but these.</summary>
    public EarlierConditions Among(IEnumerable<string> texts)
    {
        var among = new EarlierConditions(_data, [.. texts.Where(Keeps).Distinct()]);
        among._kept.AddRange(among._listed!);
        return among;
    }

    /// <summary>Gives a new data directory its empty list. Call it before anything else writes there.</summary>
    /// <returns>The error, if any.</returns>
    public string? MarkIfNew() => _listed is [] && !File.Exists(Path.Combine(_data, FileName)) ? Write([]) : null;

    /// <summary>Stores which conditions the node has now, so that no other one ever gets an earlier meaning.</summary>
    /// <returns>The error, if any.</returns>
    public string? Store(IEnumerable<string> others)
    {
        string[] texts = [.. _kept.Union(others.Where(Keeps))];
        return _listed?.SequenceEqual(texts) == true ? null : Write(texts);
    }

    private bool Keeps(string text) => _listed?.Contains(text) != false && MeaningChanges.AtEdges(text).Any();

    private bool Keep(string text)
    {
        if (_kept.Contains(text)) return true;
        if (!Keeps(text)) return false;
        _kept.Add(text);
        return true;
    }

    private string? Write(string[] texts)
    {
        if (_data.Length == 0) return null;
        try
        {
            if (OperatingSystem.IsWindows()) Directory.CreateDirectory(_data);
            else Directory.CreateDirectory(_data, UnixFileMode.UserRead | UnixFileMode.UserWrite | UnixFileMode.UserExecute);
            var json = JsonSerializer.Serialize(texts, ConditionJson.Default.StringArray);
            AtomicFile.Write(Path.Combine(_data, FileName), json, isPrivate: true);
            return null;
        }
        catch (Exception failure) when (failure is IOException or UnauthorizedAccessException)
        {
            return $"cannot write {FileName}, so the next start may give new conditions an earlier meaning: {failure.Message}";
        }
    }
}

[JsonSerializable(typeof(string[]))]
internal sealed partial class ConditionJson : JsonSerializerContext;
