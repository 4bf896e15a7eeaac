namespace Massif.Contracts;

/// <summary>System images and the flaws that they share.</summary>
/// <param name="Images">The names of all images.</param>
/// <param name="Candidates">The images that wardens may draw.</param>
/// <param name="Groups">The flaws, grouped by the images that have them. The group with the worst flaw is first.</param>
public sealed record ImagePool(IReadOnlyList<string> Images, IReadOnlyList<string> Candidates, IReadOnlyList<FlawGroup> Groups)
{
    /// <summary>A limit of a pool.</summary>
    public const int ImagesMax = 64, CandidatesMin = 3, GroupsMax = 2_500, ExamplesMax = 3, FlawsMax = 1_000_000;

    /// <summary>Describes valid names, which wardens use as directory names and arguments.</summary>
    public const string NameForm = "up to 64 letters, digits, dots, hyphens and underscores, starting with a letter or digit";

    /// <summary>Returns whether a text has the <see cref="NameForm"/>.</summary>
    public static bool IsName(string text) => text is { Length: > 0 and <= 64 } && char.IsAsciiLetterOrDigit(text[0])
        && text.All(c => char.IsAsciiLetterOrDigit(c) || c is '.' or '-' or '_');

    /// <summary>Returns the flaws that more than <paramref name="faults"/> systems share, given the image of each.</summary>
    public IEnumerable<FlawGroup> SharedBy(IEnumerable<string> images, int faults)
    {
        var positions = images.Select(image => Images.TakeWhile(other => other != image).Count()).ToList();
        return Groups.Where(group => positions.Count(group.Images.Contains) > faults);
    }

    /// <summary>Returns the sum of the CVSS scores of the flaws that two images share, in tenths.</summary>
    public long ScoreOf(string one, string other) => SharedBy([one, other], 1).Sum(group => (long)group.Tenths);

    /// <summary>Returns why the pool is invalid, or null.</summary>
    public string? Check()
    {
        if (Images.Count > ImagesMax) return $"a pool is limited to {ImagesMax} images";
        if (!Images.All(IsName)) return $"the name of an image must be {NameForm}";
        if (Images.Distinct().Count() < Images.Count) return "two images have the same name";
        if (Candidates.Intersect(Images).Count() < Candidates.Count) return "a candidate is repeated, or is not an image of the pool";
        if (Candidates.Count is > 0 and < CandidatesMin) return $"an unpredictable draw needs at least {CandidatesMin} candidates";
        if (Groups.Count > GroupsMax) return $"the images share flaws in more than {GroupsMax} combinations; use fewer images";
        return Groups.All(IsValid) ? null : "a group of flaws has an unknown image, or a value that is out of range";
    }

    private bool IsValid(FlawGroup group) =>
        group is { Count: > 0 and <= FlawsMax, Tenths: >= 0, Unrated: >= 0, Exploited: >= 0, Examples.Count: > 0 and <= ExamplesMax }
        && group.Tenths <= 100 * group.Count && group.Unrated <= group.Count && group.Exploited <= group.Count
        && group.Images.Count <= Images.Count && group.Images.All(image => image >= 0 && image < Images.Count)
        && group.Examples.All(id => id.Length <= 64 && !id.Any(char.IsControl));
}

/// <summary>The flaws that occur in exactly the same images.</summary>
/// <param name="Images">The positions of those images in the pool.</param>
/// <param name="Count">The number of flaws.</param>
/// <param name="Tenths">The sum of their CVSS scores, in tenths.</param>
/// <param name="Unrated">How many have no score.</param>
/// <param name="Exploited">How many are known to be exploited.</param>
/// <param name="Examples">The IDs of the worst.</param>
public sealed record FlawGroup(
    IReadOnlyList<int> Images, int Count, int Tenths, int Unrated, int Exploited, IReadOnlyList<string> Examples);
