namespace Massif.Contracts;

/// <summary>The versions of the user list that tell a user from an earlier one of the same name.</summary>
/// <param name="Name">The user.</param>
/// <param name="Added">The version that added the user; 0 if that was before feature level 5.</param>
/// <param name="Promoted">The version that last made the user an administrator; 0 if none has since that level.</param>
public sealed record AccountVersions(string Name, long Added, long Promoted);
