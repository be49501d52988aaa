using Broadsheet.Hosting.Followers;

namespace Broadsheet.Publication.Fronts;

/// <summary>Takes the pictures of withdrawn articles off the fronts.</summary>
internal sealed class DropFrontPictures(FrontFollower follower) : WithdrawalConsumer(follower);
