using System.Security.Cryptography.X509Certificates;
using Massif.Domain;
using Massif.Hosting;
using Massif.Hosting.Members;
using Microsoft.Extensions.Logging;

namespace Massif.Mis.Core.Members;

/// <summary>A machine that helps a core to correlate.</summary>
public sealed class MemberNode : INode
{
    private readonly MemberSystem _system;
    private readonly X509Certificate2 _certificate;

    private MemberNode(MemberSystem system, X509Certificate2 certificate) => (_system, _certificate) = (system, certificate);

    /// <inheritdoc />
    public Task Completion => _system.Completion;

    /// <summary>Starts it. Its core finds it within a second.</summary>
    /// <param name="options">Its settings.</param>
    /// <param name="certificate">Its certificate with the key; it owns it from now on.</param>
    /// <param name="logger">Its log; null for none.</param>
    /// <exception cref="IOException">The address cannot be used.</exception>
    public static MemberNode Start(MemberOptions options, X509Certificate2 certificate, ILogger? logger = null)
    {
        ArgumentNullException.ThrowIfNull(options);
        CorePlatform.Require();
        var system = MemberSystem.Start(
            options.Listen,
            certificate,
            [options.Node],
            members => new MatchWorker(
                members, MatchMessages.Build, logger is null ? null : new(options, members, logger, TimeProvider.System)),
            MemberOptions.FileName,
            logger);
        return new(system, certificate);
    }

    /// <inheritdoc />
    public async ValueTask DisposeAsync()
    {
        await _system.DisposeAsync();
        _certificate.Dispose();
    }
}
