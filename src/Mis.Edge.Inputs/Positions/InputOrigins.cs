using System.Security.Cryptography;
using System.Text;
using Massif.Mis.Edge.Settings;
using Massif.Storage.Marks;
using Microsoft.Extensions.Logging;

namespace Massif.Mis.Edge.Inputs.Positions;

/// <summary>Names the origins of an input's marks.</summary>
/// <remarks>
/// Each origin contains the ID of the reading, which is kept beside the position. An input that has lost only its position draws
/// a new one, so no stored mark hides the lines from a user who has deleted the position to read them again. An input without any state
/// continues the reading that the marks name, so that an edge that has lost its disk finds the marks that the cores keep.
/// </remarks>
/// <param name="input">The name of the input, which is the group of its origins.</param>
/// <param name="context">The input.</param>
internal sealed partial class InputOrigins(string input, InputContext context)
{
    /// <summary>The name of the file with the ID.</summary>
    public const string FileName = "reading";

    /// <summary>The ID of the first reading at an edge.</summary>
    public const string FirstId = "first";

    private readonly StateFile _file = new(context.StateDirectory, FileName);
    private string _reading = NewId();
    private bool _hasBegun;

    /// <summary>Returns a name that nothing else has.</summary>
    public static string NewId() => RandomNumberGenerator.GetHexString(32, lowercase: true);

    /// <summary>
    /// Continues the saved reading or begins another. Call it before the first message, and before the first position is saved.
    /// </summary>
    /// <param name="hasPosition">Whether the input has found a saved position.</param>
    /// <param name="from">Where it begins without one.</param>
    public void Begin(bool hasPosition, FirstRead from)
    {
        if (_hasBegun) return;
        var saved = _file.Read();
        _hasBegun = true;
        if (hasPosition && saved is not null)
        {
            _reading = Encoding.UTF8.GetString(saved);
            context.Sink.KeepReading(context.Number, _reading);
            return;
        }

        if (saved is null && !hasPosition && context.HasCores) _reading = context.Sink.KeptReading(context.Number) ?? FirstId;
        context.Sink.KeepReading(context.Number, _reading);
        if (saved is not null && from == FirstRead.End)
        {
            context.Gaps.Add(new("an unknown number of lines may be lost: the saved position is gone, and `from: end` skips to the end"));
            LogSkipped(context.Logger, input);
        }

        try
        {
            if (saved is not null) File.Delete(_file.Path); // Even if the disk is too full for the new one.
            _file.Write(Encoding.UTF8.GetBytes(_reading));
        }
        catch (Exception failure) when (failure is IOException or UnauthorizedAccessException)
        {
            LogFailure(context.Logger, _file.Path, failure.Message);
        }
    }

    /// <summary>Returns the origin with a name.</summary>
    public UInt128 Of(string name) => SourceMark.OriginOf(input, $"{_reading} {name}");

    /// <summary>Returns the origin of a single message. There are many of them, so their group is not that of the others.</summary>
    public UInt128 OfMessage(string name) => SourceMark.OriginOf($"{input}/messages", $"{_reading} {name}");

    [LoggerMessage(
        Level = LogLevel.Warning,
        Message =
            "{Input}: the saved position is gone, so existing lines are skipped. To read them, delete it again and set `from: beginning`")]
    private static partial void LogSkipped(ILogger logger, string input);

    [LoggerMessage(Level = LogLevel.Warning, Message = "cannot write {File}: {Reason}. After a crash, some events may be stored twice")]
    private static partial void LogFailure(ILogger logger, string file, string reason);
}
