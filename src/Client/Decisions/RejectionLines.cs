using System.Collections.ObjectModel;

namespace Massif.Client;

/// <summary>The reasons why the cores have rejected a decision, one line each.</summary>
/// <param name="lines">The lines.</param>
/// <param name="code">The code on which f + 1 cores agree, if any.</param>
[System.Diagnostics.CodeAnalysis.SuppressMessage("Naming", "CA1710", Justification = "Callers see a list of lines.")]
public sealed class RejectionLines(IList<string> lines, string? code) : ReadOnlyCollection<string>(lines)
{
    /// <summary>Gets one of <see cref="Domain.RejectionCodes"/>; null if the cores differ.</summary>
    public string? Code => code;
}
