using System.Diagnostics;
using Massif.Client;
using Massif.Configuration;

namespace Massif.WebConsole;

/// <summary>The agreed assets, or those of the local file if none were applied. Parses only what has changed. Thread-safe.</summary>
internal sealed class KnownAssets(VotingClient client, IncidentSettings settings)
{
    private static readonly TimeSpan MaxAge = TimeSpan.FromSeconds(10);
    private readonly Lock _gate = new();
    private DateTime _fileTime;
    private long _revision, _readAt;

    /// <summary>Gets the last valid assets.</summary>
    public Massif.Query.Assets Last { get; private set; } = Massif.Query.Assets.None;

    /// <summary>Gets whether it is time to read them again.</summary>
    public bool IsStale => _readAt == 0 || Stopwatch.GetElapsedTime(_readAt) > MaxAge;

    /// <summary>Returns the current assets; null if too few cores agree.</summary>
    public async Task<Massif.Query.Assets?> ReadAsync()
    {
        try
        {
            var response = client.Options.IsRestricted ? new(0, "") : await AssetClient.ReadTextAsync(client, default);
            lock (_gate)
            {
                if (response.Revision == 0) ReadFile();
                else if (response.Revision != _revision) (Last, _revision) = (AssetClient.Parse(response)!, response.Revision);
                return Last;
            }
        }
        catch (AssetsUnavailableException)
        {
            return null;
        }
        finally
        {
            _readAt = Stopwatch.GetTimestamp();
        }
    }

    private void ReadFile()
    {
        if (_revision > 0 || settings.Assets is not { } file || File.GetLastWriteTimeUtc(file) == _fileTime) return;
        _fileTime = File.GetLastWriteTimeUtc(file);
        var errors = new ConfigErrors();
        Last = (File.Exists(file) ? AssetFile.Load(file, errors) : Massif.Query.Assets.None) ?? Last;
        foreach (var error in errors.Items) settings.Log?.Invoke(error.ToString());
    }
}
