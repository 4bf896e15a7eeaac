namespace Massif.Contracts;

/// <summary>The route of the image pool.</summary>
public static class DiversityApi
{
    /// <summary>Gets <c>GET /v1/diversity</c>.</summary>
    public static ApiEndpoint<Empty, DiversityState> Get { get; } = new("getDiversity", "/v1/diversity", "Get the image pool and its draws")
    {
        Description = "The pool is empty until one is applied, which requires feature level 2.",
        VersionOf = state => state.Version,
    };
}

/// <summary>The agreed pool of images, and which of them the cores run.</summary>
/// <param name="Version">Increases with every change.</param>
/// <param name="Revision">The number of the pool's decision in the history; 0 if there is none.</param>
/// <param name="Pool">The images and their flaws.</param>
/// <param name="Running">The cores whose image is known.</param>
/// <param name="Retired">The images that renewals have replaced, the latest first.</param>
/// <param name="Draws">The draws of renewals that have not completed.</param>
/// <param name="LastGrant">The number of the latest renewal grant that this state takes into account.</param>
public sealed record DiversityState(
    long Version, long Revision, ImagePool Pool, IReadOnlyList<CoreImage> Running, IReadOnlyList<string> Retired,
    IReadOnlyList<CoreDraw> Draws, long LastGrant)
{
    /// <summary>Gets the state of a domain without a pool.</summary>
    public static DiversityState None { get; } = new(0, 0, new([], [], []), [], [], [], 0);

    /// <summary>Returns the image that a core runs; null if it is unknown.</summary>
    public string? ImageOf(string core) => Running.FirstOrDefault(one => one.Core == core)?.Image;

    /// <summary>Returns the open draw of a core, or null.</summary>
    public CoreDraw? DrawOf(string core) => Draws.FirstOrDefault(one => one.Core == core);
}

/// <summary>The image that a core runs.</summary>
/// <param name="Core">The core's ID.</param>
/// <param name="Image">The image's name.</param>
/// <param name="Drawn">Whether it results from a draw, rather than from an administrator's statement.</param>
/// <param name="WithoutCoin">Whether it was chosen predictably, because the coin timed out.</param>
public sealed record CoreImage(string Core, string Image, bool Drawn = false, bool WithoutCoin = false);

/// <summary>The draw of a core's next image.</summary>
/// <param name="Core">The core's ID.</param>
/// <param name="Grant">The number of the renewal grant that opened it.</param>
/// <param name="Deadline">When the coin times out, in nanoseconds since 1970 UTC.</param>
/// <param name="Odds">The candidates, fixed before the coin was requested.</param>
/// <param name="Result">The result; absent while the coin is pending.</param>
public sealed record CoreDraw(string Core, long Grant, long Deadline, IReadOnlyList<ImageOdds> Odds, CoreImage? Result = null);

/// <summary>A candidate of a draw.</summary>
/// <param name="Image">The image's name.</param>
/// <param name="Weight">Its chance, relative to the sum of all weights.</param>
public sealed record ImageOdds(string Image, long Weight);
