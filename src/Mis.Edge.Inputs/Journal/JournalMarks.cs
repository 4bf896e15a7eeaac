using Massif.Mis.Edge.Inputs.Positions;
using Massif.Storage.Marks;

namespace Massif.Mis.Edge.Inputs.Journal;

/// <summary>Gives the entries of the journal their marks: the sequence is the origin, and the number is the place in it.</summary>
/// <remarks>
/// The origin includes the boot, because journald uses the numbers again that a power cut has taken from its files. It includes the
/// selection, because a mark says nothing about the entries that another one left out.
/// </remarks>
/// <param name="origins">Those of the input.</param>
internal sealed class JournalMarks(InputOrigins origins)
{
    private string? _name;
    private SourceMark _highest;

    /// <summary>Returns the mark of the next entry; none if its cursor has no number, or one that goes back.</summary>
    public SourceMark Next(JournalPosition entry)
    {
        if (entry.Place() is not var (sequence, number)) return default;
        var name = $"{sequence} {entry.Filter}";
        if (name != _name) (_name, _highest) = (name, new(origins.Of(name), 0));
        return number > _highest.Number ? _highest = _highest with { Number = number } : default;
    }
}
