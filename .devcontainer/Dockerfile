# The dev container: the SDK of global.json, ffmpeg, Chromium and Node.js, for x64 and arm64. CONTRIBUTING.md says how
# to use it. To pin a base image, add its digest to the tag, as deploy/pin-images does.
ARG DOTNET_SDK_IMAGE=mcr.microsoft.com/dotnet/sdk:11.0.100
# The image in which the GitHub workflow runs the tests. The SDK's own image is Ubuntu, whose Chromium needs Snap.
ARG NODE_IMAGE=node:26-bookworm

FROM $DOTNET_SDK_IMAGE AS sdk

FROM $NODE_IMAGE
RUN apt-get update -qq \
    && apt-get install -qq -y --no-install-recommends \
       chromium-headless-shell ffmpeg fonts-dejavu-core fonts-noto-core jq libicu72 shellcheck >/dev/null \
    && rm -rf /var/lib/apt/lists/*
COPY --from=sdk /usr/share/dotnet /usr/share/dotnet
RUN ln -s /usr/share/dotnet/dotnet /usr/bin/dotnet
# A folder that Windows or macOS shares with a container may not report its changes to dotnet watch.
ENV DOTNET_ROOT=/usr/share/dotnet DOTNET_USE_POLLING_FILE_WATCHER=true DOTNET_GENERATE_ASPNET_CERTIFICATE=false \
    DOTNET_NOLOGO=true LANG=C.UTF-8
USER node
