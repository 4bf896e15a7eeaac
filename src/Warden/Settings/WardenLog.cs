using Microsoft.Extensions.Logging;

namespace Massif.Warden;

/// <summary>The log of one activity of a warden. Activities retry, so an immediate repeat is left out.</summary>
internal sealed class WardenLog(ILogger logger)
{
    private string? _last;

    public void Info(string name, string message) => Write(LogLevel.Information, name, message);

    public void Warn(string name, string message) => Write(LogLevel.Warning, name, message);

    public void Error(string name, string message) => Write(LogLevel.Error, name, message);

    private void Write(LogLevel level, string name, string message)
    {
        if (message != _last && logger.IsEnabled(level)) logger.Log(level, new(0, name), message, null, static (text, _) => text);
        _last = message;
    }
}
