using Massif.RuleLanguages.Sigma.Model;

namespace Massif.RuleLanguages.Sigma;

/// <summary>Finds the document that a correlation or filter refers to: first in its own file, and by ID or name before title.</summary>
internal sealed class RuleNames(IReadOnlyList<SigmaDocument> documents)
{
    private const int FilesShown = 3;

    private readonly ILookup<string, SigmaDocument> _byId = documents.ToLookup(one => one.Id, StringComparer.OrdinalIgnoreCase);
    private readonly ILookup<string, SigmaDocument> _byName = documents.ToLookup(one => one.Name, StringComparer.Ordinal);
    private readonly ILookup<string, SigmaDocument> _byTitle = documents.ToLookup(one => one.Result.Title, StringComparer.Ordinal);

    /// <summary>Returns the document, which may have a mistake; null if there is none.</summary>
    /// <exception cref="SigmaException">Several have the name.</exception>
    public SigmaDocument? Find(string name, SigmaDocument from)
    {
        if (name.Length == 0) return null;
        List<SigmaDocument> named = [.. _byId[name].Union(_byName[name])], titled = [.. _byTitle[name]];
        List<SigmaDocument>[] scopes = [named.FindAll(IsBeside), titled.FindAll(IsBeside), named, titled];
        return Array.Find(scopes, found => found.Count > 0) switch
        {
            null => null,
            [var only] => only,
            var several => throw new SigmaException($"'{name}' is ambiguous: {several.Count} rules have that name, in "
                + string.Join(", ", several.Select(one => one.Result.File).Distinct().Take(FilesShown))),
        };

        bool IsBeside(SigmaDocument one) => ReferenceEquals(one.Text, from.Text);
    }
}
