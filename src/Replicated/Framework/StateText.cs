using System.Text;
using Massif.Domain;

namespace Massif.Replicated.Framework;

/// <summary>Prepares text for the state. Half a surrogate pair does not survive a snapshot, so a restored core would differ.</summary>
internal static class StateText
{
    /// <summary>Cuts text to a length between two characters, and replaces unpaired surrogates. Levels 1 and 2 just cut.</summary>
    public static string Fit(DomainDescription domain, string text, int maxLength = int.MaxValue)
    {
        var length = Math.Min(text.Length, maxLength);
        if (!domain.Has(Feature.StoredRecords)) return text[..length];
        text = text[..(length < text.Length && char.IsSurrogatePair(text, length - 1) ? length - 1 : length)];
        return text.AsSpan().ContainsAnyInRange('\ud800', '\udfff') ? Encoding.UTF8.GetString(Encoding.UTF8.GetBytes(text)) : text;
    }
}
