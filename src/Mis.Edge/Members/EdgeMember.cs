using System.Security.Cryptography.X509Certificates;
using Massif.Domain;
using Massif.Events;
using Massif.Get.Recognition;
using Massif.Hosting;
using Massif.Hosting.Members;
using Massif.Mis.Edge.Processing.Parsers;
using Microsoft.Extensions.Logging;

namespace Massif.Mis.Edge.Members;

/// <summary>A member of an edge. It parses messages and stores nothing.</summary>
public static class EdgeMember
{
    /// <summary>Gets the build of the code on which events depend. An edge and its members must have the same one.</summary>
    internal static string Build { get; } =
        MemberBuild.Of(typeof(EdgeMember), typeof(ParserSet), typeof(EventTranslator), typeof(EventDraft));

    /// <summary>Starts a member.</summary>
    /// <exception cref="IOException">Its address cannot be used.</exception>
    public static INode Start(MemberOptions options, X509Certificate2 certificate, ILogger logger) =>
        MemberNode.Start(options, certificate, Build, new ParseWork(), null, logger);
}
