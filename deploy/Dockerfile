# One image with every program of the site: docker build -f deploy/Dockerfile -t broadsheet .
#   docker run broadsheet Broadsheet.AllInOne.dll serve   the whole site in one process; without arguments, with samples
#   docker run broadsheet Broadsheet.Storage.dll          one of the services, or Gateway
#   docker exec CONTAINER broadsheet status               the command line
# With --target transcoder it builds a second image, which also has ffmpeg and starts the Transcoder.
# deploy/pin-images replaces the tags of the base images by digests. Any image with the ASP.NET runtime, ICU and time
# zones can be the runtime image. This one has no shell and no package manager.
ARG DOTNET_SDK_IMAGE=mcr.microsoft.com/dotnet/sdk:11.0
ARG DOTNET_RUNTIME_IMAGE=mcr.microsoft.com/dotnet/aspnet:11.0-resolute-chiseled-extra
ARG DEBIAN_IMAGE=debian:13-slim

FROM --platform=$BUILDPLATFORM $DOTNET_SDK_IMAGE AS build
# No default: it would replace the value that the builder sets for the platform.
ARG TARGETARCH
ARG VERSION=0.7.0
ARG COMMIT=
WORKDIR /source
COPY . .
# AllInOne references all other programs, so its output contains them, and each library once. The code is compiled ahead
# for the image's platform. Debug symbols and libraries for other platforms are left out.
RUN --mount=type=cache,target=/root/.nuget/packages \
    arch=$(echo "$TARGETARCH" | sed s/amd64/x64/) \
    && dotnet publish deploy/AllInOne -c Release -r "linux-$arch" --self-contained false -o /app -v quiet \
       -p:PublishReadyToRun=true -p:NativeVips="NetVips.Native.linux-$arch" \
       -p:Version="$VERSION" -p:SourceRevisionId="$COMMIT" \
    && find /app -name '*.pdb' -delete && mkdir /data /backups && cp LICENSE /app/

FROM $DOTNET_RUNTIME_IMAGE AS runtime

# ffmpeg brings about 200 packages and needs a shell, so it stays out of the image that readers can reach.
FROM $DEBIAN_IMAGE AS transcoder
RUN apt-get update -qq \
    && apt-get install -qq -y --no-install-recommends ca-certificates ffmpeg libicu76 libssl3t64 tzdata >/dev/null \
    && rm -rf /var/lib/apt/lists/*
ARG VERSION=0.7.0
ARG COMMIT=
LABEL org.opencontainers.image.title="Broadsheet Transcoder" \
      org.opencontainers.image.description="Converts the video and audio of a Broadsheet site with ffmpeg" \
      org.opencontainers.image.licenses="Apache-2.0 AND GPL-2.0-or-later" \
      org.opencontainers.image.version="$VERSION" \
      org.opencontainers.image.revision="$COMMIT"
ENV Data=/data ASPNETCORE_HTTP_PORTS=8080 DOTNET_RUNNING_IN_CONTAINER=true DOTNET_ROOT=/usr/share/dotnet \
    PATH=/app:/usr/share/dotnet:$PATH
WORKDIR /app
COPY --from=runtime /usr/share/dotnet /usr/share/dotnet
COPY --from=build --chown=1654:1654 /data /data
COPY --from=build /app ./
USER 1654
EXPOSE 8080
HEALTHCHECK --interval=15s --timeout=10s --retries=3 --start-period=120s \
  CMD ["dotnet", "Broadsheet.Transcoder.dll", "--health"]
ENTRYPOINT ["dotnet"]
CMD ["Broadsheet.Transcoder.dll"]

# The last stage is the one that is built without --target.
FROM runtime
ARG VERSION=0.7.0
ARG COMMIT=
LABEL org.opencontainers.image.title="Broadsheet" \
      org.opencontainers.image.description="A news platform: its services and their gateway" \
      org.opencontainers.image.licenses="Apache-2.0" \
      org.opencontainers.image.version="$VERSION" \
      org.opencontainers.image.revision="$COMMIT"
ENV Data=/data ASPNETCORE_HTTP_PORTS=8080 PATH=/app:$PATH
WORKDIR /app
# A new volume takes the owner of the folder that it is mounted on.
COPY --from=build --chown=1654:1654 /data /data
COPY --from=build --chown=1654:1654 /backups /backups
COPY --from=build /app ./
USER 1654
EXPOSE 8080
# Every program listens on port 8080, so one command checks them all.
HEALTHCHECK --interval=15s --timeout=10s --retries=3 --start-period=120s \
  CMD ["dotnet", "Broadsheet.Gateway.dll", "--health"]
ENTRYPOINT ["dotnet"]
CMD ["Broadsheet.AllInOne.dll"]
