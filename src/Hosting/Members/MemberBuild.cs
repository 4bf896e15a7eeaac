using System.Security.Cryptography;

namespace Massif.Hosting.Members;

/// <summary>Identifies the code of a node and its members. Two builds of the same version can give different results.</summary>
public static class MemberBuild
{
    /// <summary>Returns the version and a digest of the assemblies that contain the given types.</summary>
    /// <remarks>The compiler derives the ID of a module from its content, so no file has to be read.</remarks>
    public static string Of(params Type[] types)
    {
        var modules = types.Append(typeof(MemberBuild)).SelectMany(type => type.Module.ModuleVersionId.ToByteArray()).ToArray();
        return $"{typeof(MemberBuild).Assembly.GetName().Version!.ToString(3)}+{Convert.ToHexStringLower(SHA256.HashData(modules), 0, 6)}";
    }
}
