using Massif.Mis.Edge.Processing.Pipeline;
using Microsoft.Extensions.Logging;

namespace Massif.Mis.Edge.Inputs.Central;

/// <summary>Stores and reports the <see cref="EarlierConditions"/> of a starting edge or agent.</summary>
internal sealed partial class ConditionUpgrade
{
    private readonly EarlierConditions _local;
    private readonly ILogger _logger;
    private readonly string[] _warnings;
    private CentralService? _central;

    /// <summary>Begins, before the data directory is opened.</summary>
    public ConditionUpgrade(EarlierConditions local, ILogger logger)
    {
        (_local, _logger, _warnings) = (local, logger, [.. local.Warnings]);
        if (local.MarkIfNew() is { } error) LogWarning(logger, error);
    }

    /// <summary>Gets the warning for the node's health; null if there is none.</summary>
    public string? Warning => string.Join("; ", _warnings.Concat(_central?.Current.Warnings ?? [])) is { Length: > 0 } all ? all : null;

    /// <summary>Ends, after the filters of stored commands were read.</summary>
    public void Finish(CentralService? central, IEnumerable<string> filters)
    {
        _central = central;
        foreach (var warning in _warnings) LogWarning(_logger, warning);
        if (_local.Store(filters) is { } error) LogWarning(_logger, error);
    }

    [LoggerMessage(Level = LogLevel.Warning, EventName = "earlier_condition", Message = "{Warning}")]
    internal static partial void LogWarning(ILogger logger, string warning);
}
