using Massif.Hosting.Members;

namespace Massif.Mis.Core;

/// <summary>A module that needs the host itself.</summary>
/// <remarks>The host uses the folders of some features, so <see cref="CoreContext"/> cannot name it.</remarks>
internal interface IHostModule
{
    /// <summary>Like <see cref="CoreModule.Open"/>, after all modules are open.</summary>
    void Connect(CoreContext core, CoreHost host, CoreReadModel model, NodeMembers members);
}
